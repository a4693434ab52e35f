title: A source that is being copied and a disk with snapshots are not deleted
model: cluster
because: claim-is-source
given:
  drivers: [{name: block, snapshotsBlockDelete: true}]
  classes: [{name: disk, provisioner: block}]
  snapshotClasses:
    - {name: delete, driver: block, default: true}
    - {name: keep, driver: block, deletionPolicy: Retain}
  nodes: [{name: node-a}]
  claims:
    - {name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}
    - {name: kept, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}
steps:
  - settle: {within: 5m}
  - create-snapshot: {name: once, claim: data}
  - create-snapshot: {name: always, claim: kept, volumeSnapshotClassName: keep}
  - advance: {by: 500ms}
  - delete-claim: {claim: data}
  - advance: {by: 100ms}
    expect: {claims: {data: {phase: Terminating, blockedBy: claim-is-source}}}
  - delete-claim: {claim: kept}
  - advance: {by: 10m}
    expect:
      claims: {data: absent, kept: absent}
      snapshots: {once: {readyToUse: true}, always: {readyToUse: true}}
      volumes: {pv-1: {phase: Released, deletionBlockedBy: has-snapshots}, pv-2: {phase: Released, deletionBlockedBy: has-snapshots}}
  - delete-snapshot: {snapshot: once}
  - delete-snapshot: {snapshot: always}
  - advance: {by: 10m}
expect:
  snapshots: {once: absent, always: absent}
  # With deletionPolicy Retain, the object is deleted but the driver keeps the snapshot.
  volumes: {pv-1: absent, pv-2: {phase: Released, deletionBlockedBy: has-snapshots}}

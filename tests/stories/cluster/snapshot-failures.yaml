title: When a snapshot cannot be created or used
model: cluster
because: source-not-ready
given:
  drivers: [{name: block}, {name: plain, snapshots: false, clones: false}, {name: second, kind: file}]
  classes:
    - {name: disk, provisioner: block}
    - {name: late, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
    - {name: simple, provisioner: plain}
    - {name: files, provisioner: second}
  snapshotClasses:
    - {name: keep, driver: block}
    - {name: none, driver: plain, default: true}
    - {name: one, driver: second, default: true}
    - {name: two, driver: second, default: true}
  nodes: [{name: node-a}]
  claims:
    - {name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}
    - {name: waiting, storageClassName: late, storage: 10Gi, accessModes: [ReadWriteOnce]}
    - {name: dull, storageClassName: simple, storage: 10Gi, accessModes: [ReadWriteOnce]}
    - {name: shared, storageClassName: files, storage: 10Gi, accessModes: [ReadWriteMany]}
steps:
  - advance: {by: 1m}
  - delete-snapshot: {snapshot: nothing}
    expect: {outcome: unknown-snapshot}
    because: unknown-snapshot
  - create-snapshot: {name: of-nothing, claim: nothing, volumeSnapshotClassName: keep}
  - create-snapshot: {name: of-waiting, claim: waiting, volumeSnapshotClassName: keep}
  - create-snapshot: {name: no-default, claim: data}
  - create-snapshot: {name: no-class, claim: data, volumeSnapshotClassName: nothing}
  - create-snapshot: {name: two-defaults, claim: shared}
  - create-snapshot: {name: wrong-driver, claim: data, volumeSnapshotClassName: one}
  - create-snapshot: {name: not-able, claim: dull}
  - create-snapshot: {name: good, claim: data, volumeSnapshotClassName: keep}
  - create-claim: {name: early, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce], dataSource: {snapshot: of-waiting}}
  - advance: {by: 10m}
    expect:
      snapshots:
        of-nothing: {readyToUse: false, blockedBy: source-missing, recoversIn: never}
        of-waiting: {blockedBy: source-not-ready}
        no-default: {blockedBy: no-snapshot-class}
        no-class: {blockedBy: no-snapshot-class}
        two-defaults: {blockedBy: no-snapshot-class}
        wrong-driver: {blockedBy: source-driver-mismatch}
        not-able: {blockedBy: snapshot-unsupported, code: UNIMPLEMENTED}
        good: {readyToUse: true}
      claims: {early: {phase: Pending, why: [source-not-ready, source-not-ready]}}
  - create-claim: {name: small, storageClassName: disk, storage: 9Gi, accessModes: [ReadWriteOnce], dataSource: {snapshot: good}}
  - create-claim: {name: raw, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce], volumeMode: Block, dataSource: {snapshot: good}}
  - create-claim: {name: strange, storageClassName: files, storage: 10Gi, accessModes: [ReadWriteMany], dataSource: {snapshot: good}}
  - create-claim: {name: copy, storageClassName: simple, storage: 10Gi, accessModes: [ReadWriteOnce], dataSource: {claim: dull}}
  - create-claim: {name: fine, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce], dataSource: {snapshot: good}}
  - advance: {by: 10m}
    expect:
      claims:
        small: {phase: Pending, blockedBy: source-too-large}
        raw: {phase: Pending, blockedBy: source-volume-mode-mismatch}
        strange: {phase: Pending, blockedBy: source-driver-mismatch}
        copy: {phase: Pending, blockedBy: source-unsupported}
        fine: {phase: Bound}
  # The snapshot is kept while a PVC still needs it as a source.
  - delete-snapshot: {snapshot: good}
  - advance: {by: 1m}
    expect: {snapshots: {good: {terminating: true, why: [snapshot-in-use, source-too-large]}}}
  - delete-claim: {claim: small}
  - delete-claim: {claim: raw}
  - delete-claim: {claim: strange}
  # Once the PVC has a pod, it is provisioned and the snapshot is created automatically.
  - create-pod: {name: web, claims: [waiting]}
  - advance: {by: 30m}
expect:
  snapshots: {good: absent, of-waiting: {readyToUse: true}}
  claims: {fine: {phase: Bound}, early: {phase: Bound}}

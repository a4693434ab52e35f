title: A retained PV and a new PVC with the same name
model: cluster
because: volume-already-bound
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block, reclaimPolicy: Retain}]
  nodes: [{name: node-a}]
  claims:
    - {name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}
steps:
  - advance: {by: 2m}
    expect: {claims: {data: {phase: Bound, volume: pv-1}}}
  - delete-claim: {claim: data}
  - advance: {by: 1m}
    expect:
      claims: {data: absent}
      volumes: {pv-1: {phase: Released, claim: data}}
  - create-claim: {name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}
  - advance: {by: 2m}
    because: the new PVC gets a new, empty volume
    expect: {claims: {data: {phase: Bound, volume: pv-2}}}
  - delete-claim: {claim: data}
  - advance: {by: 1m}
  - create-claim: {name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce], volumeName: pv-1}
  - advance: {by: 1h}
    expect: {claims: {data: {phase: Pending, blockedBy: volume-already-bound, recoversIn: never}}}
  - clear-claim-ref: {volume: pv-1, uidOnly: true}
    expect: {outcome: ok, volumes: {pv-1: {phase: Available, claim: data}}}
  - clear-claim-ref: {volume: pv-1, uidOnly: true}
    because: the UID is already cleared, so nothing changes
  # The PV controller resyncs all PVCs every 15 s. A PVC that names its PV may need two passes.
  - advance: {by: 30s}
    expect: {claims: {data: {phase: Bound, volume: pv-1}}}
  # The other PV becomes available to any PVC.
  - clear-claim-ref: {volume: pv-2}
  - create-claim: {name: other, storageClassName: disk, storage: 1Gi, accessModes: [ReadWriteOnce]}
  - advance: {by: 1s}
expect:
  claims: {other: {phase: Bound, volume: pv-2}}
  volumes: {pv-1: {phase: Bound}, pv-2: {phase: Bound}}

title: Reusing a retained PV
model: cluster
because: volume-already-bound
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block, reclaimPolicy: Retain}]
  nodes: [{name: node-a}]
  claims: [{name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}]
steps:
  - advance: {by: 1m}
  - delete-claim: {claim: data}
  - advance: {by: 1s}
    expect: {claims: {data: absent}, volumes: {pv-1: {phase: Released, claim: data}}}
  - create-claim: {name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce], volumeName: pv-1}
  - advance: {by: 1m}
    expect: {claims: {data: {phase: Pending, blockedBy: volume-already-bound, recoversIn: never}}}
  - clear-claim-ref: {volume: pv-1, uidOnly: true}
  - advance: {by: 30s}
expect:
  claims: {data: {phase: Bound, volume: pv-1}}

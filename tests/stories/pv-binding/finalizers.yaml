title: Finalizers delay the deletion of a PVC and a PV
model: cluster
because: claim-in-use
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a}]
  claims: [{name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}]
  pods: [{name: job, claims: [data]}]
steps:
  - settle: {within: 5m}
  - delete-volume: {volume: pv-1}
  - advance: {by: 1s}
    expect: {volumes: {pv-1: {phase: Bound, terminating: true, deletionBlockedBy: volume-bound}}}
  - delete-claim: {claim: data}
  - finish-pod: {pod: job}
  - advance: {by: 10m}
    because: a completed pod still blocks deletion of its PVC
    expect: {claims: {data: {phase: Terminating, blockedBy: claim-in-use, recoversIn: never}}}
  - delete-pod: {pod: job}
  - advance: {by: 2m}
expect:
  claims: {data: absent}
  volumes: {pv-1: absent}

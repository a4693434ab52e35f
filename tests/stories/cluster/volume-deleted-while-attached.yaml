title: A deleted PV remains while it is attached
model: cluster
because: volume-deleting
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block, reclaimPolicy: Retain}]
  nodes: [{name: node-a}]
  claims:
    - {name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}
  pods:
    - {name: web, claims: [data]}
steps:
  - advance: {by: 5m}
    expect: {pods: {web: {status: Running}}}
  - power-off: {node: node-a}
  - force-delete-pod: {pod: web}
  - delete-claim: {claim: data}
  - advance: {by: 1s}
    expect: {claims: {data: absent}, volumes: {pv-1: {phase: Released}}}
  - delete-volume: {volume: pv-1}
  - clear-claim-ref: {volume: pv-1}
  - create-claim: {name: next, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce], volumeName: pv-1}
  - create-claim: {name: free, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}
  - advance: {by: 2m}
    expect:
      volumes: {pv-1: {phase: Available, terminating: true, deletionBlockedBy: still-attached}}
      claims: {next: {phase: Pending, blockedBy: volume-deleting}, free: {phase: Bound, volume: pv-2}}
  - advance: {by: 10m}
expect:
  volumes: {pv-1: absent}
  claims: {next: {phase: Pending, blockedBy: volume-lost}}

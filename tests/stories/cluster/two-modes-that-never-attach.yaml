title: A PVC with both ReadWriteOnce and ReadOnlyMany binds but never attaches
model: cluster
because: access-modes-conflict
given:
  drivers: [{name: block, multiNode: Always}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce, ReadOnlyMany]}
  pods:
    - {name: web, claims: [data]}
steps:
  - advance: {by: 1h}
expect:
  claims: {data: {phase: Bound}}
  pods: {web: {status: ContainerCreating, blockedBy: access-modes-conflict, code: absent, recoversIn: never}}
  volumes: {pv-1: {csiMode: absent}}

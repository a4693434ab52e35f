title: Access modes that provision and bind but never attach
model: cluster
because: access-modes-conflict
given:
  drivers: [{name: block, multiNode: Always}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a}]
  claims: [{name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce, ReadOnlyMany]}]
  pods: [{name: web, claims: [data]}]
steps:
  - advance: {by: 1h}
expect:
  claims: {data: {phase: Bound}}
  pods: {web: {status: ContainerCreating, blockedBy: access-modes-conflict, recoversIn: never}}

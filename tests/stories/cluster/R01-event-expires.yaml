title: The Multi-Attach event is emitted once and expires after an hour
model: cluster
because: attached-elsewhere
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a}, {name: node-b}]
  claims: [{name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}]
  deployments: [{name: app, claims: [data]}]
steps:
  - advance: {by: 5m}
  - rollout: {workload: app}
  - advance: {by: 50m}
    expect: {pods: {app-2: {status: ContainerCreating, multiAttachEvents: 1, visibleMultiAttachEvents: 1}}}
  - advance: {by: 20m}
# The event has expired, but the pod is still stuck.
expect: {pods: {app-2: {status: ContainerCreating, multiAttachEvents: 1, visibleMultiAttachEvents: 0, recoversIn: never}}}

title: When the old pod is deleted, its replacement takes the volume back
model: cluster
because: rollout-waiting
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a}, {name: node-b}]
  claims: [{name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}]
  deployments: [{name: app, claims: [data]}]
steps:
  - advance: {by: 5m}
  - rollout: {workload: app}
  - advance: {by: 1m}
    expect: {pods: {app-1: {node: node-a}, app-2: {node: node-b, status: ContainerCreating}}}
  # Its ReplicaSet recreates it immediately, in this case on the node that has the volume.
  - delete-pod: {pod: app-1}
  - advance: {by: 10m}
    expect:
      pods: {app-1: absent, app-3: {status: Running, node: node-a}, app-2: {status: ContainerCreating, recoversIn: never}}
  - undo-rollout: {workload: app}
  - advance: {by: 1m}
expect: {pods: {app-2: absent, app-3: {status: Running}}, workloads: {app: {pods: 1, ready: 1}}}

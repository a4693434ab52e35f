title: A shorter toleration shortens only the wait for eviction
model: cluster
because: termination-unconfirmed
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
  deployments:
    - {name: app, claims: [data], unreachableToleration: 1m}
steps:
  - advance: {by: 5m}
  - power-off: {node: node-a}
  - advance: {by: 2m1s}
    expect: {pods: {app-1: {status: Terminating}, app-2: {status: ContainerCreating}}}
  - advance: {by: 24h}
expect:
  pods: {app-2: {status: ContainerCreating, blockedBy: termination-unconfirmed, recoversIn: never}}

title: The rollout also completes with maxSurge 0 and maxUnavailable 1
model: cluster
because: this is the fix that the report recommends
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
  deployments:
    - {name: app, claims: [data], maxSurge: 0, maxUnavailable: 1}
steps:
  - advance: {by: 5m}
  - rollout: {workload: app}
  - advance: {by: 3m}
expect:
  pods:
    app-1: absent
    app-2: {status: Running, node: node-b}
  workloads: {app: {pods: 1, ready: 1}}

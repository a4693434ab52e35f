title: The same rollout completes with Recreate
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
    - {name: app, claims: [data], strategy: Recreate}
steps:
  - advance: {by: 5m}
  - rollout: {workload: app}
  - advance: {by: 3m}
expect:
  pods:
    app-1: absent
    app-2: {status: Running, blockedBy: absent}
  volumes: {pv-1: {maxConcurrentWriters: 1, damage: none}}

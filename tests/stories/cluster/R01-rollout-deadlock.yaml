title: A rolling update deadlocks on a shared volume
model: cluster
because: rollout-waiting
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
  deployments:
    - {name: app, claims: [data]}
steps:
  - advance: {by: 5m}
    expect: {pods: {app-1: {status: Running, node: node-a}}}
  - rollout: {workload: app}
  - advance: {by: 24h}
    expect:
      pods:
        # The new pod gets one event and no more.
        app-2: {status: ContainerCreating, node: node-b, multiAttachEvents: 1, recoversIn: never}
        app-1: {status: Running, ready: true}
    because: attached-elsewhere
expect:
  workloads:
    app: {pods: 2, ready: 1, why: [not-attached, attached-elsewhere, still-desired, rollout-waiting]}
  volumes: {pv-1: {attached: [node-a], damage: none}}

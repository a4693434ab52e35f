title: A Deployment on a shut-down node does not recover without action
model: cluster
because: still-desired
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
  - power-off: {node: node-a}
  - advance: {by: 6m1s}
    expect:
      pods:
        app-1: {status: Terminating, node: node-a}
        app-2: {status: ContainerCreating, node: node-b, multiAttachEvents: 1}
  # Recovery is commonly believed to take 11 minutes. Wait a full day.
  - advance: {by: 24h}
    expect:
      pods:
        app-2:
          status: ContainerCreating
          why: [not-attached, attached-elsewhere, still-desired, termination-unconfirmed]
          recoversIn: never
    because: termination-unconfirmed
  - force-delete-pod: {pod: app-1}
  - advance: {by: 500ms}
    expect:
      pods: {app-2: {why: [not-attached, attached-elsewhere, still-in-use], recoversIn: {from: 5m59s, to: 6m1s}}}
    because: still-in-use
  - advance: {by: 6m45s}
expect:
  pods: {app-2: {status: Running, runningSince: {from: 24h17m3s, to: 24h17m45s}}}
  volumes: {pv-1: {attached: [node-b], maxConcurrentWriters: 1, damage: none}}

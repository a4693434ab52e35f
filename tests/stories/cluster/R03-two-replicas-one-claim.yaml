title: Two replicas share one ReadWriteOnce PVC
model: cluster
because: attached-elsewhere
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
  deployments:
    - {name: app, claims: [data], replicas: 2, onePerNode: true}
steps:
  - advance: {by: 1h}
    expect:
      # The scheduler ignores attachments, so the pod is scheduled and then gets stuck.
      pods:
        app-1: {status: Running, node: node-a}
        app-2:
          status: ContainerCreating
          node: node-b
          unschedulable: {}
          why: [not-attached, attached-elsewhere, still-desired]
          recoversIn: never
    because: attached-elsewhere
expect:
  workloads: {app: {pods: 2, ready: 1}}
  volumes: {pv-1: {attached: [node-a], attachments: [node-a]}}

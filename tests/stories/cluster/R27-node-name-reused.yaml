title: A new machine reuses a node name
model: cluster
because: attached-to-old-instance
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
  pods:
    - {name: web-1, claims: [data]}
steps:
  - advance: {by: 5m}
  - power-off: {node: node-a}
  - delete-node: {node: node-a}
  - join: {name: node-a}
  - advance: {by: 1h}
    expect:
      # The pod is still bound to the node name, but its volume is attached to the old machine.
      pods: {web-1: {status: ContainerCreating, blockedBy: attached-to-old-instance, recoversIn: never}}
    because: attached-to-old-instance
  # The volume is not detached while any pod on that node needs it. Once none does, it is detached
  # from the old machine and can be attached to the new one.
  - force-delete-pod: {pod: web-1}
  - advance: {by: 1m}
    expect: {volumes: {pv-1: {attached: [], attachments: []}}}
  - create-pod: {name: web-2, claims: [data]}
  - advance: {by: 3m}
expect:
  pods: {web-2: {status: Running, node: node-a}}
  volumes: {pv-1: {attached: [node-a], damage: none}}

title: The selected node is deleted before the volume is provisioned
model: cluster
because: the pod recovers when it is rescheduled
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
steps:
  - create-pod: {name: web, claims: [data]}
  - advance: {by: 500ms}
    expect:
      claims: {data: {phase: Pending, selectedNode: node-a}}
      pods: {web: {status: Pending, blockedBy: volumes-pending}}
  - delete-node: {node: node-a}
  - advance: {by: 5m}
expect:
  # The selected-node annotation is removed and the pod is rescheduled.
  claims: {data: {phase: Bound}}
  pods: {web: {status: Running, node: node-b}}

title: A failing detach from the old machine blocks the new one
model: cluster
because: attachment-deleting
given:
  drivers: [{name: block, failsOnMissingNode: true}]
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
  - force-delete-pod: {pod: web-1}
  - advance: {by: 10m}
    expect: {volumes: {pv-1: {uncertain: [node-a], attachments: [node-a]}}}
  - create-pod: {name: web-2, claims: [data]}
  - advance: {by: 1h}
expect:
  pods: {web-2: {status: ContainerCreating, why: [not-attached, attachment-deleting], recoversIn: never}}

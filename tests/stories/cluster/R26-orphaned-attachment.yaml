title: A VolumeAttachment outlives its machine and Node
model: cluster
because: instance-not-found
given:
  drivers: [{name: block, failsOnMissingNode: true}]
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
  - delete-node: {node: node-a}
  - advance: {by: 12h}
    expect:
      pods: {app-2: {status: ContainerCreating, why: [not-attached, published-to-another-node, instance-not-found], recoversIn: never}}
      volumes: {pv-1: {attachments: [node-a, node-b], attached: [], uncertain: [node-a, node-b]}}
    because: instance-not-found
  # An administrator verifies that the disk is detached and removes the finalizer.
  - remove-attachment: {volume: pv-1, node: node-a}
  # The attacher's next retry can be up to 5 minutes away.
  - advance: {by: 10m}
expect:
  pods: {app-2: {status: Running}}
  volumes: {pv-1: {attached: [node-b], damage: none}}

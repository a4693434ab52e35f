title: A stuck VolumeAttachment blocks deletion of the PV
model: cluster
because: instance-not-found
given:
  drivers: [{name: block, failsOnMissingNode: true}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
  pods:
    - {name: web-1, claims: [data]}
steps:
  - advance: {by: 5m}
  - power-off: {node: node-a}
  - delete-node: {node: node-a}
  - force-delete-pod: {pod: web-1}
  - delete-claim: {claim: data}
  - advance: {by: 24h}
expect:
  volumes: {pv-1: {phase: Released, deletionBlockedBy: still-attached, uncertain: [node-a]}}

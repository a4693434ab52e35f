title: A PVC without a consumer stays Pending
model: cluster
because: waits-for-first-consumer
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
steps:
  - advance: {by: 24h}
    expect: {claims: {data: {phase: Pending, blockedBy: waits-for-first-consumer}}}
  - create-pod: {name: huge, claims: [data], capacityRequest: 1000}
  - advance: {by: 1h}
expect:
  claims: {data: {phase: Pending, blockedBy: waits-for-first-consumer, selectedNode: absent}}
  pods: {huge: {status: Pending, unschedulable: {insufficient-resources: 2}}}
  volumes: {}

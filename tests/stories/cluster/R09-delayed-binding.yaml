title: With WaitForFirstConsumer, the volume is provisioned in the pod's zone
model: cluster
because: this is the fix that the report recommends
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a, zone: zone-1, capacity: 1}, {name: node-b, zone: zone-2}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
  pods:
    - {name: full, nodeSelector: [{key: kubernetes.io/hostname, value: node-a}]}
    - {name: web, claims: [data]}
steps:
  - advance: {by: 5m}
expect:
  pods: {web: {status: Running, node: node-b}}
  volumes: {pv-1: {topology: [zone-2]}}

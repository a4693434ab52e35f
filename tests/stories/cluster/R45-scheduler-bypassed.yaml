title: The kubelet enforces ReadWriteOncePod when the scheduler is bypassed
model: cluster
because: read-write-once-pod-in-use
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOncePod]}
  pods:
    - {name: web-1, claims: [data], nodeName: node-a}
steps:
  - advance: {by: 5m}
  - create-pod: {name: web-2, claims: [data], nodeName: node-a}
  - advance: {by: 1h}
expect:
  pods: {web-1: {status: Running}, web-2: {status: ContainerCreating, blockedBy: read-write-once-pod-in-use}}
  volumes: {pv-1: {writers: 1}}

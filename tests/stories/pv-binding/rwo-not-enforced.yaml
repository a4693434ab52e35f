title: ReadWriteOnce is not always enforced
model: cluster
because: CSIDriver attachRequired
given:
  drivers: [{name: share, kind: file}]
  classes: [{name: files, provisioner: share}]
  nodes: [{name: node-a}, {name: node-b}]
  claims: [{name: data, storageClassName: files, storage: 10Gi, accessModes: [ReadWriteOnce]}]
  pods:
    - {name: web-1, claims: [data], nodeSelector: [{key: kubernetes.io/hostname, value: node-a}]}
    - {name: web-2, claims: [data], nodeSelector: [{key: kubernetes.io/hostname, value: node-b}]}
steps:
  - settle: {within: 5m}
expect:
  pods: {web-1: {status: Running, node: node-a}, web-2: {status: Running, node: node-b}}
  volumes: {pv-1: {attachments: [], csi: {node-a: PUBLISHED, node-b: PUBLISHED}, writers: 2}}

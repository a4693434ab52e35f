title: ReadWriteOnce is not enforced for a driver that does not attach
model: cluster
because: CSIDriver attachRequired
given:
  drivers: [{name: share, kind: file}]
  classes: [{name: share, provisioner: share}]
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: data, storageClassName: share, storage: 20Gi, accessModes: [ReadWriteOnce]}
  deployments:
    - {name: app, claims: [data], replicas: 2, onePerNode: true}
steps:
  - advance: {by: 5m}
expect:
  workloads: {app: {ready: 2}}
  volumes: {pv-1: {attachments: [], writers: 2, damage: none}}

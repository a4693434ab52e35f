title: With ReadWriteMany, both replicas run
model: cluster
because: this is the fix that the report recommends
given:
  drivers: [{name: share, kind: file}]
  classes: [{name: share, provisioner: share}]
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: data, storageClassName: share, storage: 20Gi, accessModes: [ReadWriteMany]}
  deployments:
    - {name: app, claims: [data], replicas: 2, onePerNode: true}
steps:
  - advance: {by: 5m}
expect:
  workloads: {app: {pods: 2, ready: 2}}
  volumes: {pv-1: {writers: 2, damage: none, attachments: []}}

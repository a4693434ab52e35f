title: nodeName works with Immediate
model: cluster
because: the report mentions that this variant works
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
  pods:
    - {name: web, claims: [data], nodeName: node-a}
steps:
  - advance: {by: 5m}
expect:
  pods: {web: {status: Running, node: node-a}}

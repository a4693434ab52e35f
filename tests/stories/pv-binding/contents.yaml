title: Data that reached the disk survives, and the rest is lost
model: cluster
because: data on a volume outlives its pods
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a}]
  claims: [{name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}]
  pods: [{name: web, claims: [data]}]
steps:
  - settle: {within: 5m}
  - write: {pod: web, claim: data, record: synced, sync: true}
  - write: {pod: web, claim: data, record: hasty}
    expect: {pods: {web: {contents: {data: [synced, hasty]}}}}
  - power-off: {node: node-a}
  - power-on: {node: node-a}
  - advance: {by: 10m}
expect:
  pods: {web: {status: Running, contents: {data: [synced]}}}
  volumes: {pv-1: {contents: [synced]}}

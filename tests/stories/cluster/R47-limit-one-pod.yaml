title: One pod with five volumes
model: cluster
because: too-many-volumes
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a, volumeLimits: [{driver: block, count: 4}]}, {name: node-b, volumeLimits: [{driver: block, count: 4}]}]
  claims:
    - {name: data-1, storageClassName: disk, storage: 1Gi, accessModes: [ReadWriteOnce]}
    - {name: data-2, storageClassName: disk, storage: 1Gi, accessModes: [ReadWriteOnce]}
    - {name: data-3, storageClassName: disk, storage: 1Gi, accessModes: [ReadWriteOnce]}
    - {name: data-4, storageClassName: disk, storage: 1Gi, accessModes: [ReadWriteOnce]}
    - {name: data-5, storageClassName: disk, storage: 1Gi, accessModes: [ReadWriteOnce]}
  pods:
    - {name: web, claims: [data-1, data-2, data-3, data-4, data-5]}
steps:
  - advance: {by: 24h}
expect:
  pods: {web: {status: Pending, unschedulable: {too-many-volumes: 2}}}

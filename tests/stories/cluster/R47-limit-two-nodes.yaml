title: A pod over the limit is scheduled to a second node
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
    - {name: web-1, claims: [data-1]}
    - {name: web-2, claims: [data-2]}
    - {name: web-3, claims: [data-3]}
    - {name: web-4, claims: [data-4]}
    - {name: web-5, claims: [data-5]}
steps:
  - advance: {by: 10m}
expect:
  pods: {web-1: {status: Running}, web-2: {status: Running}, web-3: {status: Running}, web-4: {status: Running}, web-5: {status: Running}}

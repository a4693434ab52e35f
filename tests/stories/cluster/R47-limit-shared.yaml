title: A shared volume counts once toward the limit
model: cluster
because: too-many-volumes
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a, volumeLimits: [{driver: block, count: 1}]}]
  claims:
    - {name: data-1, storageClassName: disk, storage: 1Gi, accessModes: [ReadWriteOnce]}
  pods:
    - {name: web-1, claims: [data-1]}
    - {name: web-2, claims: [data-1]}
steps:
  - advance: {by: 10m}
expect:
  pods: {web-1: {status: Running}, web-2: {status: Running}}

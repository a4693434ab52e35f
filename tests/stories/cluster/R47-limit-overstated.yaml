title: The machine supports fewer volumes than the driver reports
model: cluster
because: attach-limit-reached
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a, volumeLimits: [{driver: block, count: 8, actual: 7}]}]
  claims:
    - {name: data-1, storageClassName: disk, storage: 1Gi, accessModes: [ReadWriteOnce]}
    - {name: data-2, storageClassName: disk, storage: 1Gi, accessModes: [ReadWriteOnce]}
    - {name: data-3, storageClassName: disk, storage: 1Gi, accessModes: [ReadWriteOnce]}
    - {name: data-4, storageClassName: disk, storage: 1Gi, accessModes: [ReadWriteOnce]}
    - {name: data-5, storageClassName: disk, storage: 1Gi, accessModes: [ReadWriteOnce]}
    - {name: data-6, storageClassName: disk, storage: 1Gi, accessModes: [ReadWriteOnce]}
    - {name: data-7, storageClassName: disk, storage: 1Gi, accessModes: [ReadWriteOnce]}
    - {name: data-8, storageClassName: disk, storage: 1Gi, accessModes: [ReadWriteOnce]}
  pods:
    - {name: web-1, claims: [data-1]}
    - {name: web-2, claims: [data-2]}
    - {name: web-3, claims: [data-3]}
    - {name: web-4, claims: [data-4]}
    - {name: web-5, claims: [data-5]}
    - {name: web-6, claims: [data-6]}
    - {name: web-7, claims: [data-7]}
    - {name: web-8, claims: [data-8]}
steps:
  - advance: {by: 1h}
expect:
  # The scheduler trusts the reported limit, so the failure only appears at attach time.
  pods:
    web-7: {status: Running}
    web-8: {status: ContainerCreating, why: [not-attached, attach-limit-reached], recoversIn: never}
  volumes: {pv-8: {attached: [], uncertain: [node-a]}}

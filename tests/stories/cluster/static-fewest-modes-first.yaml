title: Binding prefers fewer access modes to a smaller size
model: cluster
because: findBestMatchForClaim
given:
  drivers: [{name: block}]
  classes:
    - {name: now, provisioner: block}
    - {name: later, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}]
  volumes:
    - {name: now-large, driver: block, storageClassName: now, storage: 100Gi, accessModes: [ReadWriteOnce]}
    - {name: now-small, driver: block, storageClassName: now, storage: 10Gi, accessModes: [ReadWriteOnce, ReadWriteMany]}
    - {name: later-large, driver: block, storageClassName: later, storage: 100Gi, accessModes: [ReadWriteOnce]}
    - {name: later-small, driver: block, storageClassName: later, storage: 10Gi, accessModes: [ReadWriteOnce, ReadWriteMany]}
  claims:
    - {name: soon, storageClassName: now, storage: 1Gi, accessModes: [ReadWriteOnce]}
    - {name: data, storageClassName: later, storage: 1Gi, accessModes: [ReadWriteOnce]}
  pods:
    - {name: web, claims: [data]}
steps:
  - advance: {by: 1m}
expect:
  claims:
    soon: {phase: Bound, volume: now-large}
    # The scheduler considers only the size.
    data: {phase: Bound, volume: later-small}

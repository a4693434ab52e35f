title: A PV that is reserved for a PVC
model: cluster
because: claimRef
given:
  drivers: [{name: block}]
  classes:
    - {name: later, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}, {name: node-b}]
  volumes:
    - {name: pv-a, driver: block, storageClassName: later, storage: 10Gi, accessModes: [ReadWriteOnce], claimRef: {name: data}}
    - {name: pv-b, driver: block, storageClassName: later, storage: 5Gi, accessModes: [ReadWriteOnce]}
    - {name: pv-c, driver: block, storageClassName: later, storage: 5Gi, accessModes: [ReadWriteOnce], claimRef: {namespace: elsewhere, name: data}}
  claims:
    - {name: data, storageClassName: later, storage: 1Gi, accessModes: [ReadWriteOnce]}
    - {name: other, storageClassName: later, storage: 1Gi, accessModes: [ReadWriteOnce]}
steps:
  # There is nothing to choose, so binding does not wait for a pod.
  - advance: {by: 1s}
expect:
  claims:
    data: {phase: Bound, volume: pv-a}
    other: {phase: Pending, blockedBy: waits-for-first-consumer}
  volumes:
    pv-a: {phase: Bound, claim: data}
    pv-b: {phase: Available, claim: absent}
    pv-c: {phase: Available, claim: data}

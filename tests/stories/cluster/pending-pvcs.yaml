title: Reasons why a PVC stays Pending
model: cluster
because: PersistentVolumeClaim, Pending
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}, {name: node-b}]
  volumes:
    - {name: pv-small, driver: block, storage: 1Gi, accessModes: [ReadWriteOnce]}
  claims:
    - {name: lost, storage: 1Gi, accessModes: [ReadWriteOnce], volumeName: pv-none}
    - {name: large, storage: 5Gi, accessModes: [ReadWriteOnce], volumeName: pv-small}
    - {name: classless, storage: 5Gi, accessModes: [ReadWriteOnce]}
    - {name: nowhere, storageClassName: gone, storage: 5Gi, accessModes: [ReadWriteOnce]}
    - {name: fits, storage: 1Gi, accessModes: [ReadWriteOnce]}
steps:
  - create-pod: {name: web, claims: [nowhere]}
  - advance: {by: 1h}
expect:
  claims:
    lost: {phase: Pending, blockedBy: volume-lost}
    large: {phase: Pending, blockedBy: volume-already-bound}
    classless: {phase: Pending, blockedBy: no-class}
    nowhere: {phase: Pending, blockedBy: unknown-class}
    fits: {phase: Bound, volume: pv-small}
  pods: {web: {status: Pending, unschedulable: {unbound-immediate-claim: 2}, why: [unbound-immediate-claim, unknown-class], recoversIn: never}}

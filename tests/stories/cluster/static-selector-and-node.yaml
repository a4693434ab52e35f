title: PVs that are matched by selector and node affinity
model: cluster
because: selector-unsupported
given:
  drivers: [{name: block}, {name: host, kind: local, hasProvisioner: false}]
  classes:
    - {name: disk, provisioner: block}
    - {name: local, provisioner: host, volumeBindingMode: WaitForFirstConsumer}
    - {name: manual, provisioner: host}
  nodes:
    - {name: node-a, labels: [{key: rack, value: '7'}]}
    - {name: node-b, labels: [{key: rack, value: '12'}]}
  volumes:
    - name: pv-gold
      driver: block
      storageClassName: disk
      storage: 10Gi
      accessModes: [ReadWriteOnce]
      labels: [{key: tier, value: gold}]
    - name: pv-rack
      driver: host
      storageClassName: local
      storage: 10Gi
      accessModes: [ReadWriteOnce]
      nodeSelectorTerms: [{matchExpressions: [{key: rack, operator: Gt, values: ['9']}]}]
    - name: pv-new
      driver: block
      storageClassName: disk
      storage: 20Gi
      accessModes: [ReadWriteOnce]
  claims:
    - {name: gold, storageClassName: disk, storage: 1Gi, accessModes: [ReadWriteOnce], selector: [{key: tier, operator: In, values: [gold]}]}
    - {name: silver, storageClassName: disk, storage: 1Gi, accessModes: [ReadWriteOnce], selector: [{key: tier, operator: In, values: [silver]}]}
    - {name: data, storageClassName: local, storage: 1Gi, accessModes: [ReadWriteOnce]}
    - {name: next, storageClassName: local, storage: 1Gi, accessModes: [ReadWriteOnce]}
    - {name: none, storageClassName: manual, storage: 1Gi, accessModes: [ReadWriteOnce]}
steps:
  - create-pod: {name: web, claims: [data]}
  - advance: {by: 1m}
  - create-pod: {name: late, claims: [next]}
  - advance: {by: 1m}
expect:
  claims:
    gold: {phase: Bound, volume: pv-gold}
    silver: {phase: Pending, blockedBy: selector-unsupported, excludedVolumes: {pv-gold: volume-already-bound, pv-new: labels-mismatch, pv-rack: volume-already-bound}}
    data: {phase: Bound, volume: pv-rack}
    next: {phase: Pending, blockedBy: waits-for-first-consumer}
    none: {phase: Pending, blockedBy: no-provisioner}
  pods:
    web: {status: Running, node: node-b}
    late: {status: Pending, unschedulable: {no-volume-to-bind: 2}}

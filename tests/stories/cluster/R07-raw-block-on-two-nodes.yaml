title: Raw block devices on two nodes
model: cluster
because: multi-node-unsupported
given:
  drivers: [{name: block, multiNode: Block}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: raw, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteMany], volumeMode: Block}
    - {name: files, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteMany]}
  pods:
    - {name: vm-1, claims: [raw], nodeSelector: [{key: kubernetes.io/hostname, value: node-a}]}
    - {name: vm-2, claims: [raw], nodeSelector: [{key: kubernetes.io/hostname, value: node-b}]}
steps:
  - advance: {by: 5m}
expect:
  pods: {vm-1: {status: Running}, vm-2: {status: Running}}
  claims:
    raw: {phase: Bound}
    files: {phase: Pending, blockedBy: multi-node-unsupported, recoversIn: never}
  volumes: {pv-1: {attached: [node-a, node-b], writers: 2, damage: none}}

title: When a PVC cannot be cloned
model: cluster
because: source-unsupported
given:
  drivers: [{name: block}, {name: plain, clones: false}, {name: second, kind: file}]
  classes:
    - {name: disk, provisioner: block}
    - {name: simple, provisioner: plain}
    - {name: files, provisioner: second}
  nodes: [{name: node-a}]
  claims:
    - {name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}
    - {name: dull, storageClassName: simple, storage: 10Gi, accessModes: [ReadWriteOnce]}
steps:
  - advance: {by: 1m}
  - create-claim: {name: small, storageClassName: disk, storage: 9Gi, accessModes: [ReadWriteOnce], dataSource: {claim: data}}
  - create-claim: {name: raw, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce], volumeMode: Block, dataSource: {claim: data}}
  - create-claim: {name: strange, storageClassName: files, storage: 10Gi, accessModes: [ReadWriteMany], dataSource: {claim: data}}
  - create-claim: {name: copy, storageClassName: simple, storage: 10Gi, accessModes: [ReadWriteOnce], dataSource: {claim: dull}}
  - create-claim: {name: fine, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce], dataSource: {claim: data}}
  - advance: {by: 10m}
    expect:
      claims:
        small: {phase: Pending, blockedBy: source-too-large}
        raw: {phase: Pending, blockedBy: source-volume-mode-mismatch}
        strange: {phase: Pending, blockedBy: source-driver-mismatch}
        copy: {phase: Pending, blockedBy: source-unsupported}
        fine: {phase: Bound}

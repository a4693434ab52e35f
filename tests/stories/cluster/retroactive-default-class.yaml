title: The default StorageClass is assigned retroactively
model: cluster
because: assignDefaultStorageClass
given:
  drivers: [{name: block}]
  classes:
    - {name: old, provisioner: block}
  nodes: [{name: node-a}]
  claims:
    - {name: unset, storage: 1Gi, accessModes: [ReadWriteOnce]}
    - {name: empty, storageClassName: "", storage: 1Gi, accessModes: [ReadWriteOnce]}
steps:
  - advance: {by: 1m}
    expect: {claims: {unset: {phase: Pending, blockedBy: no-class}}}
  - create-class: {name: first, provisioner: block, default: true}
  - create-class: {name: second, provisioner: block, default: true}
  - advance: {by: 1m}
expect:
  # If there are two defaults, the newest is used.
  claims:
    unset: {phase: Bound, storageClassName: second}
    empty: {phase: Pending, storageClassName: absent, blockedBy: no-class}

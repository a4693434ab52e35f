title: A PVC binds once its missing StorageClass is created
model: cluster
because: unknown-class
given:
  drivers: [{name: block}]
  nodes: [{name: node-a}]
  volumes:
    - {name: pv-raw, driver: block, storageClassName: manual, storage: 10Gi, accessModes: [ReadWriteOnce], volumeMode: Block}
  claims:
    - {name: data, storageClassName: standard, storage: 10Gi, accessModes: [ReadWriteOnce]}
    - {name: files, storageClassName: manual, storage: 10Gi, accessModes: [ReadWriteOnce]}
  pods:
    - {name: web, claims: [data]}
steps:
  - advance: {by: 1h}
    expect:
      claims: {data: {phase: Pending, blockedBy: unknown-class}}
      pods: {web: {status: Pending, why: [unbound-immediate-claim, unknown-class], recoversIn: never}}
  - create-class: {name: standard, provisioner: block}
  - advance: {by: 2m}
    expect:
      claims: {data: {phase: Bound}}
      pods: {web: {status: Running}}
  - create-class: {name: standard, provisioner: block}
    expect: {outcome: already-exists}
  - create-class: {name: fast, provisioner: nobody}
    expect: {outcome: unknown-driver}
expect:
  # The PVC requests a file system, but the PV is a raw block device.
  claims: {files: {phase: Pending, blockedBy: unknown-class}}
  volumes: {pv-raw: {phase: Available}}

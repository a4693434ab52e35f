title: The default StorageClass is applied, so the named PV no longer matches
model: cluster
because: storage-class-mismatch
given:
  drivers: [{name: block}, {name: share, kind: file}]
  classes:
    - {name: std, provisioner: block, volumeBindingMode: WaitForFirstConsumer, default: true}
  nodes: [{name: node-a}, {name: node-b}]
  volumes:
    - {name: pv-file, driver: share, storage: 10Gi, accessModes: [ReadWriteMany]}
  claims:
    - {name: data, storage: 10Gi, accessModes: [ReadWriteMany], volumeName: pv-file}
steps:
  - advance: {by: 1h}
    expect:
      claims: {data: {phase: Pending, storageClassName: std, blockedBy: storage-class-mismatch, recoversIn: never}}
      volumes: {pv-file: {phase: Available, claim: absent}}
  - delete-claim: {claim: data}
  - advance: {by: 1s}
  - create-claim: {name: data, storageClassName: "", storage: 10Gi, accessModes: [ReadWriteMany], volumeName: pv-file}
    because: 'storageClassName: ""'
  - advance: {by: 20s}
expect:
  claims: {data: {phase: Bound, volume: pv-file, storageClassName: absent}}

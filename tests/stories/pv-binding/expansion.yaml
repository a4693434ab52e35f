title: A volume is expanded while it is in use
model: cluster
because: resizing
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block, allowVolumeExpansion: true}]
  nodes: [{name: node-a}]
  claims: [{name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}]
  pods: [{name: web, claims: [data]}]
steps:
  - settle: {within: 5m}
    expect: {pods: {web: {status: Running}}, claims: {data: {capacity: 10Gi}}}
  - resize-claim: {claim: data, storage: 20Gi}
  - advance: {by: 2m}
expect:
  pods: {web: {status: Running}}
  claims: {data: {capacity: 20Gi, blockedBy: absent}}

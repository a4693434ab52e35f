title: Recovering from a failed expansion
model: cluster
because: size-out-of-range
given:
  drivers: [{name: block, maxSize: 16Gi}]
  classes: [{name: disk, provisioner: block, allowVolumeExpansion: true}]
  nodes: [{name: node-a}]
  claims: [{name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}]
  pods: [{name: web, claims: [data]}]
steps:
  - settle: {within: 5m}
  - resize-claim: {claim: data, storage: 20Gi}
  - advance: {by: 10s}
    expect: {claims: {data: {capacity: 10Gi, condition: ControllerResizeError, code: OUT_OF_RANGE}}}
  - resize-claim: {claim: data, storage: 10Gi}
    expect: {outcome: shrink-forbidden}
  - resize-claim: {claim: data, storage: 15Gi}
    expect: {outcome: ok}
  - advance: {by: 10m}
expect:
  claims: {data: {capacity: 15Gi, blockedBy: absent}}

title: An expansion in progress
model: cluster
because: resizing
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block, allowVolumeExpansion: true}]
  nodes: [{name: node-a}]
  claims: [{name: claim-1, storageClassName: disk, storage: 5Gi, accessModes: [ReadWriteOnce]}]
  pods: [{name: pod-1, claims: [claim-1]}]
steps:
  - settle: {within: 5m}
  - resize-claim: {claim: claim-1, storage: 7Gi}
  - advance: {by: 500ms}
    expect: {claims: {claim-1: {condition: Resizing, blockedBy: resizing, recoversIn: {from: 500ms, to: 9s500ms}}}}
  - advance: {by: 10s}
    expect: {volumes: {pv-1: {capacity: 7Gi}}}
  - advance: {by: 2m}
expect:
  claims: {claim-1: {capacity: 7Gi, blockedBy: absent}}

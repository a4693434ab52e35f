title: Recovering from a failed expansion
model: cluster
because: size-out-of-range
given:
  drivers: [{name: block, maxSize: 10Gi}]
  classes: [{name: disk, provisioner: block, allowVolumeExpansion: true}]
  nodes: [{name: node-a}]
  claims:
    - {name: claim-1, storageClassName: disk, storage: 5Gi, accessModes: [ReadWriteOnce]}
    - {name: huge, storageClassName: disk, storage: 1Ti, accessModes: [ReadWriteOnce]}
  pods: [{name: pod-1, claims: [claim-1]}]
steps:
  - advance: {by: 1m}
    expect: {claims: {huge: {phase: Pending, blockedBy: size-out-of-range, code: OUT_OF_RANGE}}}
  - resize-claim: {claim: claim-1, storage: 20Gi}
  - advance: {by: 1h}
    expect:
      pods: {pod-1: {status: Running}}
      claims: {claim-1: {capacity: 5Gi, condition: ControllerResizeError, blockedBy: size-out-of-range, code: OUT_OF_RANGE, recoversIn: never}}
  - resize-claim: {claim: claim-1, storage: 5Gi}
    expect: {outcome: shrink-forbidden}
  - resize-claim: {claim: claim-1, storage: 8Gi}
    expect: {outcome: ok}
  - advance: {by: 5m}
expect:
  claims: {claim-1: {capacity: 8Gi, blockedBy: absent}}

# Report R48.
title: Rejected expansion requests
model: cluster
because: expansion-not-allowed
given:
  drivers: [{name: block, expansion: None}]
  classes: [{name: disk, provisioner: block}, {name: late, provisioner: block, volumeBindingMode: WaitForFirstConsumer, allowVolumeExpansion: true}]
  nodes: [{name: node-a}]
  volumes: [{name: given, driver: block, storage: 2Gi, accessModes: [ReadWriteOnce]}]
  claims:
    - {name: claim-1, storageClassName: disk, storage: 2Gi, accessModes: [ReadWriteOnce]}
    - {name: claim-2, storageClassName: late, storage: 2Gi, accessModes: [ReadWriteOnce]}
    - {name: claim-3, storage: 2Gi, accessModes: [ReadWriteOnce]}
steps:
  - advance: {by: 5m}
    expect: {claims: {claim-1: {phase: Bound, capacity: 2Gi}, claim-2: {phase: Pending, capacity: absent}, claim-3: {phase: Bound}}}
  - resize-claim: {claim: claim-1, storage: 4Gi}
    expect: {outcome: expansion-not-allowed, claims: {claim-1: {storage: 2Gi}}}
    because: expansion-not-allowed
  - resize-claim: {claim: claim-2, storage: 4Gi}
    expect: {outcome: claim-not-bound}
    because: claim-not-bound
  - resize-claim: {claim: claim-3, storage: 4Gi}
    expect: {outcome: expansion-not-allowed}
  - resize-claim: {claim: nothing, storage: 4Gi}
    expect: {outcome: unknown-claim}
  - resize-claim: {claim: claim-1, storage: 1Gi}
    expect: {outcome: shrink-forbidden}
    because: shrink-forbidden
  - allow-expansion: {class: nothing}
    expect: {outcome: unknown-class}
  # The current state of the StorageClass applies.
  - allow-expansion: {class: disk}
    expect: {outcome: ok}
  - resize-claim: {claim: claim-1, storage: 4Gi}
    expect: {outcome: ok}
  - advance: {by: 24h}
expect:
  claims: {claim-1: {storage: 4Gi, capacity: 2Gi, blockedBy: no-resizer, code: absent, recoversIn: never}}
  volumes: {pv-2: {capacity: 2Gi}}

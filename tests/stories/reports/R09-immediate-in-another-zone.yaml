# Report R09: the volume was provisioned in zone-1, but only node-b in zone-2 has capacity. A
# cluster rejects this during scheduling; this model rejects the attach. The zone is given
# explicitly instead of being derived from a hash of the name.
title: The volume is in one zone and the capacity for its pod is in another
model: volume
given:
  classes:
    - {name: block, volumeBindingMode: Immediate, reclaimPolicy: Delete}
    - {name: late, volumeBindingMode: WaitForFirstConsumer, reclaimPolicy: Delete}
  nodes:
    - {name: node-a, zone: zone-1}
    - {name: node-b, zone: zone-2}
  claims:
    - {name: claim-1, storageClassName: block, storage: 10Gi, accessModes: [ReadWriteOnce], zone: zone-1}
steps:
  - attach: {claim: claim-1, node: node-b}
    expect:
      outcome: zone-mismatch
      claims: {claim-1: {phase: Bound}}
      volumes: {pv-1: {zone: zone-1, attached: []}}
  # The fix: recreate the PVC with a WaitForFirstConsumer StorageClass.
  - delete-claim: {claim: claim-1}
  - create-claim: {name: claim-1, storageClassName: late, storage: 10Gi, accessModes: [ReadWriteOnce]}
    expect:
      outcome: ok
      claims: {claim-1: {phase: Pending}}
  - attach: {claim: claim-1, node: node-b}
    expect: {outcome: ok}
expect:
  claims: {claim-1: {phase: Bound, volume: pv-2}}
  volumes: {pv-1: absent, pv-2: {zone: zone-2, attached: [node-b]}}
because: kubernetes/kubernetes#34583

# Report R36: a PVC with a Retain PV is deleted and recreated. Case (i) leaves the old data
# unreachable. In case (ii), the report names the PV and clears only the UID; this story clears the
# whole claimRef and then creates the PVC.
title: A recreated PVC with the same name gets a new volume
model: volume
given:
  classes:
    - {name: block, volumeBindingMode: Immediate, reclaimPolicy: Retain}
  nodes:
    - name: node-a
  claims:
    - {name: claim-1, storageClassName: block, storage: 10Gi, accessModes: [ReadWriteOnce]}
steps:
  - delete-claim: {claim: claim-1}
    expect:
      outcome: ok
      volumes: {pv-1: {phase: Released}}
  # Case (i): the PVC is recreated.
  - create-claim: {name: claim-1, storageClassName: block, storage: 10Gi, accessModes: [ReadWriteOnce]}
    expect:
      outcome: ok
      claims: {claim-1: {phase: Bound, volume: pv-2}}
      volumes: {pv-1: {phase: Released}}
  - delete-claim: {claim: claim-1}
  # Case (ii): the claimRef is cleared first.
  - clear-claim-ref: {volume: pv-1}
    expect:
      outcome: ok
      volumes: {pv-1: {phase: Available}, pv-2: {phase: Released}}
  - create-claim: {name: claim-1, storageClassName: block, storage: 10Gi, accessModes: [ReadWriteOnce]}
    expect:
      outcome: ok
      claims: {claim-1: {volume: pv-1}}
expect:
  claims: {claim-1: {phase: Bound, volume: pv-1}}
  volumes: {pv-1: {phase: Bound, claim: claim-1}, pv-2: {phase: Released}, pv-3: absent}
because: kubernetes/kubernetes#33102

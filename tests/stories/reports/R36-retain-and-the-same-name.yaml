# Report R36: a PVC with a Retain PV is deleted and recreated, which leaves the old data
# unreachable. cluster/R36-retain-and-a-new-claim.yaml shows how to reach it again.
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
  - create-claim: {name: claim-1, storageClassName: block, storage: 10Gi, accessModes: [ReadWriteOnce]}
    expect:
      outcome: ok
      claims: {claim-1: {phase: Bound, volume: pv-2}}
      volumes: {pv-1: {phase: Released}}
because: kubernetes/kubernetes#33102

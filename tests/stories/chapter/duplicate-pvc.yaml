# Chapter: ③ 配置が先か、確保が先か, code for Request. The chapter's code provisions a second volume
# for the same claim. The model follows Kubernetes, where a name identifies one PVC (see
# docs/deviations.md).
title: Creating a PVC twice does not provision a second volume
model: volume
given:
  classes:
    - {name: disk, volumeBindingMode: Immediate, reclaimPolicy: Delete}
  nodes:
    - name: node-a
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
steps:
  - create-claim: {name: data, storageClassName: disk, storage: 40Gi, accessModes: [ReadWriteOnce]}
    expect:
      outcome: claim-exists
      claims: {data: {phase: Bound, volume: pv-1}}
      volumes: {pv-1: {phase: Bound, storage: 20Gi}, pv-2: absent}
  # The name can be reused once the PVC is deleted.
  - delete-claim: {claim: data}
  - create-claim: {name: data, storageClassName: disk, storage: 40Gi, accessModes: [ReadWriteOnce]}
expect:
  claims: {data: {phase: Bound, volume: pv-2}}
  volumes: {pv-1: absent, pv-3: absent}
because: claim-exists

# Chapter: ③ 配置が先か、確保が先か, code for Request. A real cluster accepts such a PVC and leaves
# it Pending. This model rejects it, as the chapter does (see docs/deviations.md).
title: A PVC with an unknown StorageClass is rejected
model: volume
given:
  classes:
    - {name: disk, volumeBindingMode: Immediate, reclaimPolicy: Delete}
  nodes:
    - name: node-a
steps:
  - create-claim: {name: data, storageClassName: disc, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect:
      outcome: unknown-class
      claims: {data: absent}
      volumes: {}
  - create-claim: {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect: {outcome: ok}
expect:
  claims: {data: {phase: Bound, volume: pv-1}}
because: unknown-class

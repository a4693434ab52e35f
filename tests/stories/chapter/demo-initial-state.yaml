# Chapter: 動かす, the initial state. pv-1 is neither attached nor mounted.
title: 'The demo''s initial state: a volume that is not attached'
model: volume
given:
  classes:
    - {name: disk, volumeBindingMode: Immediate, reclaimPolicy: Delete}
  nodes:
    - name: node-a
    - name: node-b
steps:
  - create-claim: {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect: {outcome: ok}
expect:
  claims: {data: {phase: Bound, volume: pv-1}}
  volumes: {pv-1: {phase: Bound, storage: 20Gi, accessModes: [ReadWriteOnce], zone: absent, attached: [], pods: {}}}
because: kubernetes, StorageClass volumeBindingMode, Immediate

# Chapter: 対照と実例, notes 5 and 6 (the defaults of a StorageClass).
title: A StorageClass defaults to Immediate and Delete
model: volume
given:
  classes:
    - name: disk
  nodes:
    - name: node-a
steps:
  - create-claim: {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect:
      outcome: ok
      claims: {data: {phase: Bound, volume: pv-1}}
      volumes: {pv-1: {reclaimPolicy: Delete}}
  - delete-claim: {claim: data}
    expect: {outcome: ok}
expect:
  claims: {data: absent}
  volumes: {}
because: kubernetes, StorageClass volumeBindingMode and reclaimPolicy

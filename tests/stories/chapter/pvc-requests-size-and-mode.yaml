# Chapter: この章で作るもの, paragraph 3. ① 要求と実体, code for Claim and Volume. 設計の観点, item
# 1. 対照と実例, table of claims, row 1.
title: A PVC requests a size and an access mode, not a specific disk
model: volume
given:
  classes:
    - {name: disk, volumeBindingMode: Immediate, reclaimPolicy: Delete}
  nodes:
    - name: node-a
steps:
  - create-claim: {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect:
      outcome: ok
      claims: {data: {phase: Bound, volume: pv-1}}
  # The same spec under another name.
  - create-claim: {name: logs, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect:
      outcome: ok
      claims: {data: {volume: pv-1}, logs: {phase: Bound, volume: pv-2}}
  # Consumers keep referring to the PVC.
  - attach: {claim: logs, node: node-a}
    expect:
      outcome: ok
      volumes: {pv-1: {attached: []}, pv-2: {attached: [node-a]}}
expect:
  volumes:
    pv-1: {claim: data, storage: 20Gi, accessModes: [ReadWriteOnce], attached: []}
    pv-2: {claim: logs, storage: 20Gi, accessModes: [ReadWriteOnce], attached: [node-a]}
because: kubernetes, PersistentVolumeClaim spec

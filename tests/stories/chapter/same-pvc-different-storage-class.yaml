# Chapter: ① 要求と実体, code for Class, and paragraph 2. 設計の観点, item 1. 対照と実例, table of
# claims, row 2.
title: The StorageClass decides how the same PVC is provisioned
model: volume
given:
  classes:
    - {name: disk, volumeBindingMode: Immediate, reclaimPolicy: Delete}
    - {name: late, volumeBindingMode: WaitForFirstConsumer, reclaimPolicy: Retain}
  nodes:
    - name: node-a
steps:
  - create-claim: {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect:
      outcome: ok
      claims: {data: {phase: Bound}}
  - create-claim: {name: logs, storageClassName: late, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect:
      outcome: ok
      claims: {logs: {phase: Pending}}
      volumes: {pv-2: absent}
  - attach: {claim: data, node: node-a}
  - attach: {claim: logs, node: node-a}
  - mount: {claim: data, node: node-a, pod: web-1}
    expect: {outcome: ok}
  - mount: {claim: logs, node: node-a, pod: web-1}
    expect: {outcome: ok}
expect:
  claims:
    data: {phase: Bound, volume: pv-1}
    logs: {phase: Bound, volume: pv-2}
  volumes:
    pv-1: {storageClassName: disk, reclaimPolicy: Delete, pods: {node-a: [web-1]}}
    pv-2: {storageClassName: late, reclaimPolicy: Retain, pods: {node-a: [web-1]}}
because: kubernetes, StorageClass

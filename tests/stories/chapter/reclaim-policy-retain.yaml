# Chapter: ① 要求と実体, code for Reclaim, Retain. 設計の観点, item 6. 対照と実例, table of claims,
# row 4, and note 6.
title: With Retain, the PV is kept, and no other PVC gets it
model: volume
given:
  classes:
    - {name: kept, volumeBindingMode: Immediate, reclaimPolicy: Retain}
  nodes:
    - name: node-a
  claims:
    - {name: data, storageClassName: kept, storage: 20Gi, accessModes: [ReadWriteOnce]}
steps:
  - attach: {claim: data, node: node-a}
  - mount: {claim: data, node: node-a, pod: web-1}
    expect:
      outcome: ok
      volumes: {pv-1: {attached: [node-a], pods: {node-a: [web-1]}}}
  - unmount-all: {claim: data}
  - detach: {claim: data, node: node-a}
  - delete-claim: {claim: data}
    expect:
      outcome: ok
      claims: {data: absent}
      volumes: {pv-1: {phase: Released, attached: []}}
  - create-claim: {name: again, storageClassName: kept, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect:
      outcome: ok
      claims: {again: {phase: Bound, volume: pv-2}}
expect:
  claims: {data: absent, again: {phase: Bound, volume: pv-2}}
  volumes: {pv-1: {phase: Released, claim: data}, pv-2: {phase: Bound, claim: again}}
because: kubernetes, Persistent Volumes, Reclaiming, Retain

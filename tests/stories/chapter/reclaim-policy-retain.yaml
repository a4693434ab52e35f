# Chapter: ① 要求と実体, code for Reclaim, Retain. 設計の観点, item 6. 対照と実例, table of claims,
# row 4, and note 6. The chapter does not cover reuse: an administrator clears the PV's claimRef.
title: With Retain, the PV is kept and can be reused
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
  - clear-claim-ref: {volume: pv-1}
    expect:
      outcome: ok
      volumes: {pv-1: {phase: Available}}
  - create-claim: {name: again, storageClassName: kept, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect:
      outcome: ok
      claims: {again: {phase: Bound, volume: pv-1}}
expect:
  claims: {data: absent, again: {phase: Bound, volume: pv-1}}
  volumes: {pv-1: {phase: Bound, claim: again}, pv-2: absent}
because: kubernetes, Persistent Volumes, Reclaiming, Retain

# Chapter: この章で作るもの, figure, steps ① to ③; list, item 2. ② 3段は単位が違う, code for Attach,
# Mount, Unmount and Detach.
title: Provision, attach and mount, then tear down in reverse order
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
      volumes: {pv-1: {phase: Bound, claim: data, attached: []}}
  - mount: {claim: data, node: node-a, pod: web-1}
    expect:
      outcome: not-attached-here
      volumes: {pv-1: {attached: []}}
  - attach: {claim: data, node: node-a}
    expect:
      outcome: ok
      volumes: {pv-1: {attached: [node-a], pods: {}}}
  - mount: {claim: data, node: node-a, pod: web-1}
    expect:
      outcome: ok
      volumes: {pv-1: {pods: {node-a: [web-1]}}}
  - detach: {claim: data, node: node-a}
    expect:
      outcome: still-mounted
      volumes: {pv-1: {attached: [node-a], pods: {node-a: [web-1]}}}
  - unmount: {claim: data, node: node-a, pod: web-1}
    expect:
      outcome: ok
      volumes: {pv-1: {attached: [node-a], pods: {}}}
  - detach: {claim: data, node: node-a}
    expect: {outcome: ok}
expect:
  claims: {data: {phase: Bound, volume: pv-1}}
  volumes: {pv-1: {phase: Bound, attached: []}}
because: CSI, volume lifecycle (CREATED, NODE_READY, PUBLISHED)

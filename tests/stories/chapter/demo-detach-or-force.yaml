# Chapter: 動かす. A mounted volume cannot be detached, and a force detach skips that check. Like
# the demo's buttons, these steps name no node. The chapter's demo then forgets the pods; the model
# keeps them as unconfirmed writers (see docs/deviations.md).
title: A mounted volume can only be force detached
model: volume
given:
  classes:
    - {name: disk, volumeBindingMode: Immediate, reclaimPolicy: Delete}
  nodes:
    - name: node-a
    - name: node-b
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
steps:
  - attach: {claim: data, node: node-a}
  - mount: {claim: data, node: node-a, pod: web-1}
  - detach: {claim: data}
    expect:
      outcome: still-mounted
      volumes: {pv-1: {attached: [node-a], pods: {node-a: [web-1]}}}
  - force-detach: {claim: data}
    expect:
      outcome: ok
      volumes: {pv-1: {attached: [], pods: {}, unconfirmed: {node-a: [web-1]}}}
  - attach: {claim: data, node: node-b}
    expect: {outcome: ok}
expect:
  volumes: {pv-1: {phase: Bound, attached: [node-b], pods: {}, unconfirmed: {node-a: [web-1]}}}
because: still-mounted

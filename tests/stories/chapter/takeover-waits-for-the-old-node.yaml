# Chapter: この章で作るもの, misconception 2. ② 3段は単位が違う, paragraph 6. 設計の観点, item 3.
# The chapter says that this takes minutes. In fact it does not resolve without action: no
# controller detaches the volume while the pod counts as running on the unreachable node. The
# `cluster` stories show how long each fix takes.
title: Another node can attach the volume only after the old node releases it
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
  # node-a is unreachable from here on, so it is unknown whether web-1 has stopped.
  - attach: {claim: data, node: node-b}
    expect: {outcome: attached-elsewhere}
  - detach: {claim: data, node: node-a}
    expect: {outcome: still-mounted}
  - attach: {claim: data, node: node-b}
    expect:
      outcome: attached-elsewhere
      volumes: {pv-1: {attached: [node-a], pods: {node-a: [web-1]}}}
  # node-a confirms that web-1 has stopped.
  - unmount: {claim: data, node: node-a, pod: web-1}
    expect: {outcome: ok}
  - attach: {claim: data, node: node-b}
    expect:
      outcome: attached-elsewhere
      volumes: {pv-1: {attached: [node-a], pods: {}}}
  - detach: {claim: data, node: node-a}
    expect: {outcome: ok}
  - attach: {claim: data, node: node-b}
    expect: {outcome: ok}
  - mount: {claim: data, node: node-b, pod: web-1}
    expect: {outcome: ok}
expect:
  volumes: {pv-1: {attached: [node-b], pods: {node-b: [web-1]}, unconfirmed: {}, concurrentWriters: false}}
because: kubernetes pkg/controller/volume/attachdetach/reconciler, attachDesiredVolumes

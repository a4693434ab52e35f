# Chapter: この章で作るもの, figure, steps ② and ③, and misconception 1. ② 3段は単位が違う,
# paragraph 3 and its test. 動かす, first thing to try. 設計の観点, item 2. 対照と実例, table of
# modes, column ReadWriteOnce, rows 1 and 2.
title: The "Once" of ReadWriteOnce is one node, not one pod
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
  - mount: {claim: data, node: node-a, pod: web-2}
    expect: {outcome: ok}
  - mount: {claim: data, node: node-a, pod: web-3}
    expect:
      outcome: ok
      volumes: {pv-1: {attached: [node-a], pods: {node-a: [web-1, web-2, web-3]}}}
  - attach: {claim: data, node: node-b}
    expect:
      outcome: attached-elsewhere
      volumes: {pv-1: {attached: [node-a]}}
  - mount: {claim: data, node: node-b, pod: web-4}
    expect: {outcome: not-attached-here}
expect:
  volumes:
    pv-1: {phase: Bound, accessModes: [ReadWriteOnce], attached: [node-a], pods: {node-a: [web-1, web-2, web-3]}}
because: attached-elsewhere

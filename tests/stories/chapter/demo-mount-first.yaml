# Chapter: 動かす, clicking "Pod に見せる" before the volume is attached, and then on the wrong
# node.
title: A volume can only be mounted on a node that it is attached to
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
  - mount: {claim: data, node: node-a, pod: web-1}
    expect: {outcome: not-attached-here}
  - attach: {claim: data, node: node-b}
  - mount: {claim: data, node: node-a, pod: web-1}
    expect:
      outcome: not-attached-here
      volumes: {pv-1: {attached: [node-b], pods: {}}}
  - mount: {claim: data, node: node-b, pod: web-1}
    expect: {outcome: ok}
expect:
  volumes: {pv-1: {attached: [node-b], pods: {node-b: [web-1]}}}
because: not-attached-here

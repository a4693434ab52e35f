# Chapter: 動かす, "すべて見えなくする", then "ノードから外す", then the other node.
title: After it is unmounted and detached, the volume attaches to the other node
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
    expect:
      outcome: ok
      volumes: {pv-1: {pods: {node-a: [web-1, web-2]}}}
  - unmount-all: {claim: data}
    expect:
      outcome: ok
      volumes: {pv-1: {attached: [node-a], pods: {}}}
  - detach: {claim: data}
    expect:
      outcome: ok
      volumes: {pv-1: {attached: []}}
  - attach: {claim: data, node: node-b}
    expect: {outcome: ok}
expect:
  volumes: {pv-1: {attached: [node-b], pods: {}, unconfirmed: {}}}
because: CSI, ControllerUnpublishVolume after all NodeUnpublishVolume

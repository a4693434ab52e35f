# Chapter: ① 要求と実体, code for AccessMode, ReadWriteMany. 対照と実例, table of modes, column
# ReadWriteMany, rows 1 and 2. In the chapter's code and demo, the second node takes over the volume
# and its pods. The model follows the chapter's table and Kubernetes, which allow several nodes (see
# docs/deviations.md).
title: ReadWriteMany allows many nodes, each with its own pods
model: volume
given:
  classes:
    - {name: share, volumeBindingMode: Immediate, reclaimPolicy: Delete}
  nodes:
    - name: node-a
    - name: node-b
  claims:
    - {name: data, storageClassName: share, storage: 20Gi, accessModes: [ReadWriteMany]}
steps:
  - attach: {claim: data, node: node-a}
  - mount: {claim: data, node: node-a, pod: web-1}
  - mount: {claim: data, node: node-a, pod: web-2}
    expect: {outcome: ok}
  - attach: {claim: data, node: node-b}
    expect:
      outcome: ok
      volumes: {pv-1: {attached: [node-a, node-b], pods: {node-a: [web-1, web-2], node-b: []}}}
  - mount: {claim: data, node: node-b, pod: web-3}
    expect: {outcome: ok}
  # Pods with the same name on different nodes are different pods.
  - mount: {claim: data, node: node-b, pod: web-1}
    expect: {outcome: ok}
  - unmount: {claim: data, node: node-b, pod: web-1}
    expect: {volumes: {pv-1: {pods: {node-a: [web-1, web-2], node-b: [web-3]}}}}
  # Each node detaches independently.
  - detach: {claim: data, node: node-a}
    expect: {outcome: still-mounted}
  - unmount: {claim: data, node: node-b, pod: web-3}
  - detach: {claim: data, node: node-b}
    expect:
      outcome: ok
      volumes: {pv-1: {attached: [node-a], pods: {node-a: [web-1, web-2]}}}
expect:
  volumes: {pv-1: {phase: Bound, accessModes: [ReadWriteMany], attached: [node-a], pods: {node-a: [web-1, web-2]}}}
because: kubernetes pkg/volume/util/util.go, IsMultiAttachAllowed

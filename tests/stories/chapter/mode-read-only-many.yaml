# Chapter: ① 要求と実体, code for AccessMode, ReadOnlyMany. 対照と実例, table of modes, column
# ReadOnlyMany, rows 1 and 2. An access mode limits how many nodes can attach a volume. The
# chapter's table says that nothing is written, but the driver or the pod has to enforce that. This
# model has no volume contents, so it does not check it.
title: ReadOnlyMany allows many nodes but does not prevent writes
model: volume
given:
  classes:
    - {name: share, volumeBindingMode: Immediate, reclaimPolicy: Delete}
  nodes:
    - name: node-a
    - name: node-b
  claims:
    - {name: data, storageClassName: share, storage: 20Gi, accessModes: [ReadOnlyMany]}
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
  # Each node detaches independently.
  - detach: {claim: data, node: node-a}
    expect: {outcome: still-mounted}
  - unmount: {claim: data, node: node-b, pod: web-3}
  - detach: {claim: data, node: node-b}
    expect:
      outcome: ok
      volumes: {pv-1: {attached: [node-a], pods: {node-a: [web-1, web-2]}}}
expect:
  volumes: {pv-1: {phase: Bound, accessModes: [ReadOnlyMany], attached: [node-a], pods: {node-a: [web-1, web-2]}}}
because: kubernetes pkg/volume/util/util.go, IsMultiAttachAllowed

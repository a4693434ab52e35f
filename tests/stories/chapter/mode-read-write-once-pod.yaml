# Chapter: 対照と実例, note 2. The chapter's demo does not offer this mode; Tsunagu has all four
# (see docs/deviations.md).
title: ReadWriteOncePod limits a volume to one pod
model: volume
given:
  classes:
    - {name: disk, volumeBindingMode: Immediate, reclaimPolicy: Delete}
  nodes:
    - name: node-a
    - name: node-b
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOncePod]}
steps:
  - attach: {claim: data, node: node-a}
  - mount: {claim: data, node: node-a, pod: web-1}
    expect: {outcome: ok}
  # The same node, where ReadWriteOnce would allow it.
  - mount: {claim: data, node: node-a, pod: web-2}
    expect:
      outcome: single-pod-only
      volumes: {pv-1: {pods: {node-a: [web-1]}}}
  - attach: {claim: data, node: node-b}
    expect: {outcome: attached-elsewhere}
  - unmount: {claim: data, node: node-a, pod: web-1}
  - mount: {claim: data, node: node-a, pod: web-2}
    expect: {outcome: ok}
expect:
  volumes: {pv-1: {accessModes: [ReadWriteOncePod], attached: [node-a], pods: {node-a: [web-2]}}}
because: single-pod-only

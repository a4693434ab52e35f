# Chapter: ② 3段は単位が違う, paragraph 4. reports/R01 shows that the update then deadlocks, because
# the old pod stays until the new one is ready.
title: The same pod spec gets stuck when it is scheduled to another node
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
  # Both pods happen to be on one node, so both run.
  - attach: {claim: data, node: node-a}
  - mount: {claim: data, node: node-a, pod: web-1}
    expect: {outcome: ok}
  - mount: {claim: data, node: node-a, pod: web-2}
    expect:
      outcome: ok
      volumes: {pv-1: {pods: {node-a: [web-1, web-2]}}}
  # The update replaces web-2, and the new pod is scheduled to node-b.
  - unmount: {claim: data, node: node-a, pod: web-2}
  - attach: {claim: data, node: node-b}
    expect:
      outcome: attached-elsewhere
      volumes: {pv-1: {attached: [node-a], pods: {node-a: [web-1]}}}
  # On node-a it would have started.
  - mount: {claim: data, node: node-a, pod: web-3}
    expect: {outcome: ok}
expect:
  volumes: {pv-1: {attached: [node-a], pods: {node-a: [web-1, web-3]}}}
because: attached-elsewhere

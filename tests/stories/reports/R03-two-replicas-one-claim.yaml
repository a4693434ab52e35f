# Report R03: two replicas on two nodes share one PVC. This story shows the failed attach and the
# two fixes that change the PVC. The `cluster` stories cover scheduling.
title: The second replica on a ReadWriteOnce PVC cannot attach it
model: volume
given:
  classes:
    - {name: block, volumeBindingMode: Immediate, reclaimPolicy: Delete}
    - {name: file, volumeBindingMode: Immediate, reclaimPolicy: Delete}
  nodes:
    - name: node-a
    - name: node-b
  claims:
    - {name: claim-1, storageClassName: block, storage: 10Gi, accessModes: [ReadWriteOnce]}
steps:
  - attach: {claim: claim-1, node: node-a}
  - mount: {claim: claim-1, node: node-a, pod: pod-1}
    expect: {outcome: ok}
  - attach: {claim: claim-1, node: node-b}
    expect:
      outcome: attached-elsewhere
      volumes: {pv-1: {attached: [node-a], pods: {node-a: [pod-1]}}}
  # First fix: one PVC per replica.
  - create-claim: {name: claim-2, storageClassName: block, storage: 10Gi, accessModes: [ReadWriteOnce]}
  - attach: {claim: claim-2, node: node-b}
    expect: {outcome: ok}
  - mount: {claim: claim-2, node: node-b, pod: pod-2}
    expect: {outcome: ok}
  # Second fix: a PVC that both nodes can attach.
  - create-claim: {name: claim-3, storageClassName: file, storage: 10Gi, accessModes: [ReadWriteMany]}
  - attach: {claim: claim-3, node: node-a}
  - attach: {claim: claim-3, node: node-b}
    expect: {outcome: ok}
expect:
  volumes:
    pv-1: {attached: [node-a], pods: {node-a: [pod-1]}}
    pv-2: {claim: claim-2, attached: [node-b], pods: {node-b: [pod-2]}}
    pv-3: {claim: claim-3, attached: [node-a, node-b]}
because: kubernetes/kubernetes#103305

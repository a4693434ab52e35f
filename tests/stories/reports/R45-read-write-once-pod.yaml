# Report R45: a second pod uses a ReadWriteOncePod PVC. In a cluster, the scheduler rejects every
# node. In this model, the kubelet rejects the mount on the first pod's node and the attach fails on
# any other. A PVC with two modes is not covered here.
title: With ReadWriteOncePod, the second pod cannot start on any node
model: volume
given:
  classes:
    - {name: block, volumeBindingMode: Immediate, reclaimPolicy: Delete}
  nodes:
    - name: node-a
    - name: node-b
  claims:
    - {name: claim-1, storageClassName: block, storage: 10Gi, accessModes: [ReadWriteOncePod]}
steps:
  - attach: {claim: claim-1, node: node-a}
  - mount: {claim: claim-1, node: node-a, pod: pod-1}
    expect: {outcome: ok}
  - mount: {claim: claim-1, node: node-a, pod: pod-2}
    expect:
      outcome: single-pod-only
      volumes: {pv-1: {pods: {node-a: [pod-1]}}}
  - attach: {claim: claim-1, node: node-b}
    expect: {outcome: attached-elsewhere}
  - unmount: {claim: claim-1, node: node-a, pod: pod-1}
  - detach: {claim: claim-1, node: node-a}
  - attach: {claim: claim-1, node: node-b}
  - mount: {claim: claim-1, node: node-b, pod: pod-2}
    expect: {outcome: ok}
expect:
  volumes: {pv-1: {attached: [node-b], pods: {node-b: [pod-2]}}}
because: single-pod-only

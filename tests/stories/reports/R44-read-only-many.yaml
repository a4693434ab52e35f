# Report R44, case (ii). Cases (i), where the driver rejects an empty volume, and (iii), where the
# mode does not prevent writes, need data sources and contents and are `cluster` stories.
title: A ReadOnlyMany volume is attached to two nodes
model: volume
given:
  classes:
    - {name: block, volumeBindingMode: Immediate, reclaimPolicy: Delete}
  nodes:
    - name: node-a
    - name: node-b
  claims:
    - {name: claim-2, storageClassName: block, storage: 10Gi, accessModes: [ReadOnlyMany]}
steps:
  - attach: {claim: claim-2, node: node-a}
  - attach: {claim: claim-2, node: node-b}
    expect: {outcome: ok}
  - mount: {claim: claim-2, node: node-a, pod: pod-1}
  - mount: {claim: claim-2, node: node-b, pod: pod-2}
    expect: {outcome: ok}
expect:
  claims: {claim-2: {phase: Bound, volume: pv-1}}
  volumes: {pv-1: {attached: [node-a, node-b], pods: {node-a: [pod-1], node-b: [pod-2]}}}
because: kubernetes pkg/volume/util/util.go, IsMultiAttachAllowed

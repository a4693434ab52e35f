# Report R13: the volume is in zone-1, whose only node is gone. This model cannot remove nodes, so
# node-a detaches and is not used again. node-c stands for the node that zone-1 gets later.
title: A volume cannot leave a lost zone
model: volume
given:
  classes:
    - {name: late, volumeBindingMode: WaitForFirstConsumer, reclaimPolicy: Delete}
  nodes:
    - {name: node-a, zone: zone-1}
    - {name: node-b, zone: zone-2}
    - {name: node-c, zone: zone-1}
  claims:
    - {name: claim-1, storageClassName: late, storage: 10Gi, accessModes: [ReadWriteOnce]}
steps:
  - attach: {claim: claim-1, node: node-a}
  - mount: {claim: claim-1, node: node-a, pod: app-1}
    expect:
      outcome: ok
      volumes: {pv-1: {zone: zone-1, attached: [node-a], pods: {node-a: [app-1]}}}
  # node-a is removed.
  - unmount: {claim: claim-1, node: node-a, pod: app-1}
  - detach: {claim: claim-1, node: node-a}
  - attach: {claim: claim-1, node: node-b}
    expect:
      outcome: zone-mismatch
      volumes: {pv-1: {zone: zone-1, attached: []}}
  # zone-1 has a node again.
  - attach: {claim: claim-1, node: node-c}
    expect: {outcome: ok}
  - mount: {claim: claim-1, node: node-c, pod: app-2}
    expect: {outcome: ok}
expect:
  claims: {claim-1: {phase: Bound, volume: pv-1}}
  volumes: {pv-1: {zone: zone-1, attached: [node-c], pods: {node-c: [app-2]}}}
because: kubernetes/kubernetes#103909

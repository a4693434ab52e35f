# Chapter: 動かす, zones with WaitForFirstConsumer and then the other node, which both the zone and
# the existing attachment rule out. ② 3段は単位が違う, code for Attach, which checks the zone first.
title: A zone mismatch is reported before an existing attachment
model: volume
given:
  classes:
    - {name: late, volumeBindingMode: WaitForFirstConsumer, reclaimPolicy: Delete}
  nodes:
    - {name: node-a, zone: zone-a}
    - {name: node-b, zone: zone-b}
  claims:
    - {name: data, storageClassName: late, storage: 20Gi, accessModes: [ReadWriteOnce]}
steps:
  - attach: {claim: data, node: node-a}
    expect:
      outcome: ok
      volumes: {pv-1: {zone: zone-a, attached: [node-a]}}
  - mount: {claim: data, node: node-a, pod: web-1}
  - attach: {claim: data, node: node-b}
    expect:
      outcome: zone-mismatch
      volumes: {pv-1: {zone: zone-a, attached: [node-a]}}
expect:
  volumes: {pv-1: {zone: zone-a, attached: [node-a], pods: {node-a: [web-1]}}}
because: zone-mismatch

# Chapter: ③ 配置が先か、確保が先か, paragraph 5. The chapter says that this order rules out a zone
# mismatch. That holds only for the first pod: the volume then pins every later pod to its zone. The
# model follows Kubernetes.
title: The first pod decides the zone for all later pods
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
      volumes: {pv-1: {zone: zone-a}}
  - mount: {claim: data, node: node-a, pod: web-1}
    expect:
      outcome: ok
      volumes: {pv-1: {attached: [node-a], pods: {node-a: [web-1]}}}
  - unmount: {claim: data, node: node-a, pod: web-1}
  - detach: {claim: data, node: node-a}
    expect: {outcome: ok}
  - attach: {claim: data, node: node-b}
    expect:
      outcome: zone-mismatch
      volumes: {pv-1: {zone: zone-a, attached: []}}
expect:
  claims: {data: {phase: Bound, volume: pv-1}}
  volumes: {pv-1: {zone: zone-a, attached: []}}
because: zone-mismatch

# Chapter: ③ 配置が先か、確保が先か, paragraph 3; paragraph 4, tests 1 and 2. ② 3段は単位が違う,
# code for Attach. 動かす, zones with WaitForFirstConsumer. 設計の観点, item 4. 対照と実例, table of
# claims, row 3, and note 5.
title: With WaitForFirstConsumer, the volume is provisioned in the pod's zone
model: volume
given:
  classes:
    - {name: late, volumeBindingMode: WaitForFirstConsumer, reclaimPolicy: Delete}
  nodes:
    - {name: node-a, zone: zone-a}
    - {name: node-b, zone: zone-b}
steps:
  - create-claim: {name: data, storageClassName: late, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect:
      outcome: ok
      claims: {data: {phase: Pending}}
      volumes: {}
  - attach: {claim: data, node: node-b}
    expect:
      outcome: ok
      claims: {data: {phase: Bound, volume: pv-1}}
      volumes: {pv-1: {zone: zone-b, attached: [node-b]}}
  - mount: {claim: data, node: node-b, pod: web-1}
    expect: {outcome: ok}
expect:
  claims: {data: {phase: Bound, volume: pv-1}}
  volumes: {pv-1: {phase: Bound, zone: zone-b, attached: [node-b], pods: {node-b: [web-1]}}}
because: kubernetes pkg/scheduler/framework/plugins/volumebinding

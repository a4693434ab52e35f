# Chapter: ③ 配置が先か、確保が先か, paragraphs 1 and 2; paragraph 4, test 3. 動かす, zones with
# Immediate. 対照と実例, note 5.
title: With Immediate, the volume's zone decides where the pod can run
model: volume
given:
  classes:
    - {name: disk, volumeBindingMode: Immediate, reclaimPolicy: Delete}
  nodes:
    - {name: node-a, zone: zone-a}
    - {name: node-b, zone: zone-b}
steps:
  - create-claim: {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce], zone: zone-a}
    expect:
      outcome: ok
      claims: {data: {phase: Bound, volume: pv-1}}
      volumes: {pv-1: {zone: zone-a, attached: []}}
  # The pod can only run on node-b.
  - attach: {claim: data, node: node-b}
    expect:
      outcome: zone-mismatch
      volumes: {pv-1: {zone: zone-a, attached: []}}
  - mount: {claim: data, node: node-b, pod: web-1}
    expect: {outcome: not-attached-here}
expect:
  claims: {data: {phase: Bound}}
  volumes: {pv-1: {zone: zone-a, attached: []}}
because: zone-mismatch

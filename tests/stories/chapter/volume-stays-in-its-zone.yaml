# Chapter: ① 要求と実体, paragraph 3 and the comment on Volume. ③ 配置が先か、確保が先か, code for
# provision. 設計の観点, item 4.
title: A volume stays in the zone where it was provisioned
model: volume
given:
  classes:
    - {name: disk, volumeBindingMode: Immediate, reclaimPolicy: Delete}
  nodes:
    - {name: node-a, zone: zone-a}
    - {name: node-b, zone: zone-b}
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce], zone: zone-a}
steps:
  - attach: {claim: data, node: node-a}
    expect: {outcome: ok}
  - detach: {claim: data, node: node-a}
    expect:
      outcome: ok
      volumes: {pv-1: {zone: zone-a, attached: []}}
  # The volume is detached, but still tied to its zone.
  - attach: {claim: data, node: node-b}
    expect:
      outcome: zone-mismatch
      volumes: {pv-1: {zone: zone-a, attached: []}}
  - attach: {claim: data, node: node-a}
    expect: {outcome: ok}
expect:
  volumes: {pv-1: {zone: zone-a, attached: [node-a]}}
because: zone-mismatch

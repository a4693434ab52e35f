# Chapter: 動かす, WaitForFirstConsumer without zones. Provisioning is delayed, and the volume has
# no zone.
title: Without zones, a WaitForFirstConsumer volume can move to another node
model: volume
given:
  classes:
    - {name: late, volumeBindingMode: WaitForFirstConsumer, reclaimPolicy: Delete}
  nodes:
    - name: node-a
    - name: node-b
  claims:
    - {name: data, storageClassName: late, storage: 20Gi, accessModes: [ReadWriteOnce]}
steps:
  - mount: {claim: data, node: node-a, pod: web-1}
    expect:
      outcome: not-provisioned
      claims: {data: {phase: Pending}}
      volumes: {}
  - attach: {claim: data, node: node-a}
    expect:
      outcome: ok
      volumes: {pv-1: {zone: absent, attached: [node-a]}}
  - detach: {claim: data}
  - attach: {claim: data, node: node-b}
    expect: {outcome: ok}
expect:
  claims: {data: {phase: Bound, volume: pv-1}}
  volumes: {pv-1: {zone: absent, attached: [node-b]}}
because: not-provisioned

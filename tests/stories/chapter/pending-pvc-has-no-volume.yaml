# Chapter: ② 3段は単位が違う, code for Mount and Detach. ③ 配置が先か、確保が先か, paragraph 5 (the
# pod waits for its volume).
title: A Pending PVC has nothing to mount or detach
model: volume
given:
  classes:
    - {name: late, volumeBindingMode: WaitForFirstConsumer, reclaimPolicy: Delete}
  nodes:
    - name: node-a
  claims:
    - {name: data, storageClassName: late, storage: 20Gi, accessModes: [ReadWriteOnce]}
steps:
  - mount: {claim: data, node: node-a, pod: web-1}
    expect:
      outcome: not-provisioned
      claims: {data: {phase: Pending}}
      volumes: {}
  - detach: {claim: data, node: node-a}
    expect: {outcome: not-provisioned}
  - detach: {claim: data}
    expect: {outcome: not-provisioned}
  - force-detach: {claim: data, node: node-a}
    expect: {outcome: not-provisioned}
  - attach: {claim: data, node: node-a}
    expect: {outcome: ok}
  - mount: {claim: data, node: node-a, pod: web-1}
    expect: {outcome: ok}
expect:
  claims: {data: {phase: Bound, volume: pv-1}}
  volumes: {pv-1: {attached: [node-a], pods: {node-a: [web-1]}}}
because: not-provisioned

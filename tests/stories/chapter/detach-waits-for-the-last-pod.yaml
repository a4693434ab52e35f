# Chapter: ② 3段は単位が違う, paragraph 5 and its test; code for Unmount and Detach. 動かす, the
# rejected detach.
title: A volume is detached only after the last pod unmounts it
model: volume
given:
  classes:
    - {name: disk, volumeBindingMode: Immediate, reclaimPolicy: Delete}
  nodes:
    - name: node-a
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
steps:
  - attach: {claim: data, node: node-a}
  - mount: {claim: data, node: node-a, pod: web-1}
  - mount: {claim: data, node: node-a, pod: web-2}
    expect:
      outcome: ok
      volumes: {pv-1: {pods: {node-a: [web-1, web-2]}}}
  - detach: {claim: data, node: node-a}
    expect: {outcome: still-mounted}
  - unmount: {claim: data, node: node-a, pod: web-1}
    expect:
      outcome: ok
      volumes: {pv-1: {pods: {node-a: [web-2]}}}
  - detach: {claim: data, node: node-a}
    expect:
      outcome: still-mounted
      volumes: {pv-1: {attached: [node-a], pods: {node-a: [web-2]}}}
  - unmount: {claim: data, node: node-a, pod: web-2}
    expect:
      outcome: ok
      volumes: {pv-1: {attached: [node-a], pods: {}}}
  - detach: {claim: data, node: node-a}
    expect: {outcome: ok}
expect:
  claims: {data: {phase: Bound, volume: pv-1}}
  volumes: {pv-1: {attached: []}}
because: still-mounted

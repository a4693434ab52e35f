# Chapter: ② 3段は単位が違う, code for Attach, Mount, Unmount and Detach, which are idempotent.
title: Repeating an operation is not an error
model: volume
given:
  classes:
    - {name: disk, volumeBindingMode: Immediate, reclaimPolicy: Delete}
  nodes:
    - name: node-a
    - name: node-b
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
steps:
  - detach: {claim: data, node: node-a}
    expect:
      outcome: ok
      volumes: {pv-1: {attached: []}}
  - attach: {claim: data, node: node-a}
    expect:
      outcome: ok
      volumes: {pv-1: {attached: [node-a]}}
  - attach: {claim: data, node: node-a}
    expect:
      outcome: ok
      volumes: {pv-1: {attached: [node-a]}}
      events: [already-attached pv-1 node-a]
  - mount: {claim: data, node: node-a, pod: web-1}
    expect:
      outcome: ok
      volumes: {pv-1: {pods: {node-a: [web-1]}}}
  - mount: {claim: data, node: node-a, pod: web-1}
    expect:
      outcome: ok
      volumes: {pv-1: {pods: {node-a: [web-1]}}}
      events: [already-mounted pv-1 node-a web-1]
  - unmount: {claim: data, node: node-b, pod: web-1}
    expect:
      outcome: ok
      volumes: {pv-1: {pods: {node-a: [web-1]}}}
      events: [nothing-mounted data]
  - detach: {claim: data, node: node-b}
    expect: {events: [nothing-attached pv-1]}
  - force-detach: {claim: data, node: node-b}
    expect: {events: [nothing-attached pv-1]}
  - unmount-all: {claim: data}
    expect:
      outcome: ok
      volumes: {pv-1: {pods: {}}}
  - unmount-all: {claim: data}
    expect:
      outcome: ok
      volumes: {pv-1: {attached: [node-a], pods: {}}}
      events: [nothing-mounted data]
  - detach: {claim: data, node: node-a}
    expect:
      outcome: ok
      volumes: {pv-1: {attached: []}}
  - detach: {claim: data, node: node-a}
    expect: {outcome: ok}
  - detach: {claim: data}
    expect: {events: [nothing-attached pv-1]}
expect:
  volumes: {pv-1: {phase: Bound, attached: []}}
because: CSI, RPC interactions, idempotency

# Chapter: ② 3段は単位が違う, paragraph 6 and code for ForceDetach. 動かす, the last resort. The
# chapter's code forgets the pods on the unreachable node. They may still be writing, which is why
# this is a last resort, so the model keeps them as unconfirmed writers (see docs/deviations.md).
title: After a force detach, two pods may be writing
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
  - attach: {claim: data, node: node-a}
  - mount: {claim: data, node: node-a, pod: web-1}
  - mount: {claim: data, node: node-a, pod: web-2}
  - force-detach: {claim: data, node: node-a}
    expect:
      outcome: ok
      volumes: {pv-1: {attached: [], unconfirmed: {node-a: [web-1, web-2]}, concurrentWriters: false}}
  - attach: {claim: data, node: node-b}
    expect:
      outcome: ok
      volumes: {pv-1: {attached: [node-b], concurrentWriters: false}}
  - mount: {claim: data, node: node-b, pod: web-1}
    expect:
      outcome: ok
      volumes: {pv-1: {pods: {node-b: [web-1]}, unconfirmed: {node-a: [web-1, web-2]}, concurrentWriters: true}}
      events: [mounted pv-1 node-b web-1, concurrent-writers-possible pv-1 web-1 conflicts=2]
  # node-a confirms that its pods have stopped, one at a time.
  - unmount: {claim: data, node: node-a, pod: web-1}
    expect:
      outcome: ok
      volumes: {pv-1: {unconfirmed: {node-a: [web-2]}, concurrentWriters: true}}
  - unmount: {claim: data, node: node-a, pod: web-2}
    expect:
      outcome: ok
      volumes: {pv-1: {concurrentWriters: false}}
expect:
  volumes: {pv-1: {attached: [node-b], pods: {node-b: [web-1]}, unconfirmed: {}, concurrentWriters: false}}
because: kubernetes pkg/controller/volume/attachdetach/reconciler, force detach

# Report R42, the PVCs only: a PVC survives a scale-down and keeps its volume. For whenScaled
# Delete, a manual delete-claim stands in for the controller. The `cluster` stories cover the
# StatefulSet itself.
title: After scaling down and up, the replica gets its old volume
model: volume
given:
  classes:
    - {name: block, volumeBindingMode: Immediate, reclaimPolicy: Delete}
  nodes:
    - name: node-a
    - name: node-b
  claims:
    - {name: data-web-0, storageClassName: block, storage: 10Gi, accessModes: [ReadWriteOnce]}
    - {name: data-web-1, storageClassName: block, storage: 10Gi, accessModes: [ReadWriteOnce]}
steps:
  - attach: {claim: data-web-1, node: node-a}
  - mount: {claim: data-web-1, node: node-a, pod: web-1}
    expect:
      outcome: ok
      volumes: {pv-2: {attached: [node-a], pods: {node-a: [web-1]}}}
  # Scale down.
  - unmount: {claim: data-web-1, node: node-a, pod: web-1}
  - detach: {claim: data-web-1, node: node-a}
    expect:
      outcome: ok
      claims: {data-web-1: {phase: Bound, volume: pv-2}}
      volumes: {pv-2: {phase: Bound, attached: []}}
  # Scale up, on another node.
  - attach: {claim: data-web-1, node: node-b}
  - mount: {claim: data-web-1, node: node-b, pod: web-1}
    expect:
      outcome: ok
      claims: {data-web-1: {volume: pv-2}}
      volumes: {pv-2: {pods: {node-b: [web-1]}}}
  # Scale down with whenScaled Delete, then up. The PVC is deleted after its pod, and the next
  # volume is new.
  - unmount: {claim: data-web-1, node: node-b, pod: web-1}
  - detach: {claim: data-web-1, node: node-b}
  - delete-claim: {claim: data-web-1}
    expect:
      outcome: ok
      claims: {data-web-1: absent}
      volumes: {pv-2: absent}
  - create-claim: {name: data-web-1, storageClassName: block, storage: 10Gi, accessModes: [ReadWriteOnce]}
    expect: {outcome: ok}
expect:
  claims: {data-web-0: {phase: Bound, volume: pv-1}, data-web-1: {phase: Bound, volume: pv-3}}
  volumes: {pv-2: absent, pv-3: {phase: Bound, attached: []}}
because: kubernetes/kubernetes#55045

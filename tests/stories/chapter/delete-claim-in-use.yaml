# Chapter: ① 要求と実体, code for Reclaim. The chapter's code deletes the volume while pods use it.
# The model follows Kubernetes, where the PVC stays Terminating until the last pod is gone (see
# docs/deviations.md).
title: A PVC in use is deleted only after its last pod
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
  - delete-claim: {claim: data}
    expect:
      outcome: ok
      claims: {data: {phase: Terminating, volume: pv-1}}
      volumes: {pv-1: {phase: Bound, pods: {node-a: [web-1, web-2]}}}
      events: [claim-terminating data pods=2]
  - mount: {claim: data, node: node-a, pod: web-3}
    expect: {outcome: claim-terminating}
  - unmount: {claim: data, node: node-a, pod: web-1}
    expect:
      outcome: ok
      claims: {data: {phase: Terminating}}
  - unmount: {claim: data, node: node-a, pod: web-2}
    expect:
      outcome: ok
      claims: {data: absent}
      volumes: {pv-1: {phase: Released, attached: [node-a]}}
      events: [unmounted pv-1 node-a web-2, claim-deleted data, released pv-1]
  - attach: {claim: data, node: node-a}
    expect: {outcome: unknown-claim}
  - detach: {claim: data, node: node-a}
    expect: {outcome: ok}
expect:
  claims: {data: absent}
  volumes: {}
because: kubernetes pkg/controller/volume/pvcprotection

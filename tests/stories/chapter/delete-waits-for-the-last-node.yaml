# Chapter: ① 要求と実体, code for Reclaim, Delete. The chapter's code deletes an attached volume.
# The model follows the external provisioner, which waits for the detach (see docs/deviations.md).
title: With Delete, the PV is deleted only after it is detached from every node
model: volume
given:
  classes:
    - {name: share, volumeBindingMode: Immediate, reclaimPolicy: Delete}
  nodes:
    - name: node-a
    - name: node-b
  claims:
    - {name: data, storageClassName: share, storage: 20Gi, accessModes: [ReadWriteMany]}
steps:
  - attach: {claim: data, node: node-a}
  - attach: {claim: data, node: node-b}
  - delete-claim: {claim: data}
    expect:
      outcome: ok
      claims: {data: absent}
      volumes: {pv-1: {phase: Released, claim: data, attached: [node-a, node-b]}}
  - detach: {claim: data, node: node-a}
    expect:
      outcome: ok
      volumes: {pv-1: {phase: Released, attached: [node-b]}}
      events: [detached pv-1 node-a]
  - detach: {claim: data, node: node-b}
    expect: {outcome: ok, events: [detached pv-1 node-b, volume-deleted pv-1]}
expect:
  claims: {data: absent}
  volumes: {}
because: external-provisioner, a volume that is still attached is not deleted

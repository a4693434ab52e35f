# Chapter: ② 3段は単位が違う, code for Attach, Mount, Unmount, Detach and ForceDetach. In the
# chapter, only Attach reports a missing claim. Mount and Detach report a missing volume, and
# Unmount and ForceDetach report nothing. The model always reports the cause (see
# docs/deviations.md).
title: Every operation on a deleted PVC reports that it does not exist
model: volume
given:
  classes:
    - {name: disk, volumeBindingMode: Immediate, reclaimPolicy: Delete}
  nodes:
    - name: node-a
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
steps:
  - delete-claim: {claim: data}
    expect:
      outcome: ok
      claims: {data: absent}
  - attach: {claim: data, node: node-a}
    expect: {outcome: unknown-claim}
  - mount: {claim: data, node: node-a, pod: web-1}
    expect: {outcome: unknown-claim}
  - unmount: {claim: data, node: node-a, pod: web-1}
    expect: {outcome: unknown-claim}
  - unmount-all: {claim: data}
    expect: {outcome: unknown-claim}
  - detach: {claim: data, node: node-a}
    expect: {outcome: unknown-claim}
  - force-detach: {claim: data, node: node-a}
    expect: {outcome: unknown-claim}
  - delete-claim: {claim: data}
    expect: {outcome: unknown-claim}
expect:
  claims: {data: absent}
  volumes: {}
because: unknown-claim

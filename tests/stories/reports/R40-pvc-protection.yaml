# Report R40, the two variants without a completed pod. A completed pod also blocks deletion, but
# this model has no pod phases, so the `cluster` stories cover that.
title: A running pod blocks deletion of its PVC, but an unscheduled pod does not
model: volume
given:
  classes:
    - {name: block, volumeBindingMode: Immediate, reclaimPolicy: Delete}
  nodes:
    - name: node-a
  claims:
    - {name: claim-1, storageClassName: block, storage: 10Gi, accessModes: [ReadWriteOnce]}
    - {name: claim-2, storageClassName: block, storage: 10Gi, accessModes: [ReadWriteOnce]}
steps:
  - attach: {claim: claim-1, node: node-a}
  - mount: {claim: claim-1, node: node-a, pod: pod-1}
  - delete-claim: {claim: claim-1}
    expect:
      outcome: ok
      claims: {claim-1: {phase: Terminating, volume: pv-1}}
      volumes: {pv-1: {phase: Bound, pods: {node-a: [pod-1]}}}
  - mount: {claim: claim-1, node: node-a, pod: pod-3}
    expect: {outcome: claim-terminating}
  # pod-2 refers to claim-2 but is not scheduled.
  - delete-claim: {claim: claim-2}
    expect:
      outcome: ok
      claims: {claim-1: {phase: Terminating}, claim-2: absent}
      volumes: {pv-2: absent}
  - unmount: {claim: claim-1, node: node-a, pod: pod-1}
    expect:
      outcome: ok
      claims: {claim-1: absent}
expect:
  claims: {claim-1: absent, claim-2: absent}
  volumes: {pv-1: {phase: Released, attached: [node-a]}, pv-2: absent}
because: claim-terminating

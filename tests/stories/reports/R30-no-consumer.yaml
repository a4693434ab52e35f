# Report R30: a WaitForFirstConsumer PVC without a pod is Pending, which is not an error. The
# `cluster` stories cover how an unschedulable pod changes the message.
title: A PVC without a consumer stays Pending, which is normal
model: volume
given:
  classes:
    - {name: late, volumeBindingMode: WaitForFirstConsumer, reclaimPolicy: Delete}
  nodes:
    - name: node-a
  claims:
    - {name: claim-1, storageClassName: late, storage: 10Gi, accessModes: [ReadWriteOnce]}
    - {name: claim-2, storageClassName: late, storage: 10Gi, accessModes: [ReadWriteOnce]}
steps:
  - attach: {claim: claim-2, node: node-a}
    expect:
      outcome: ok
      claims: {claim-1: {phase: Pending}, claim-2: {phase: Bound, volume: pv-1}}
  # Deleting it has no side effects.
  - delete-claim: {claim: claim-1}
    expect:
      outcome: ok
      claims: {claim-1: absent}
expect:
  claims: {claim-1: absent, claim-2: {phase: Bound}}
  volumes: {pv-1: {claim: claim-2, attached: [node-a]}, pv-2: absent}
because: kubernetes-sigs/nfs-ganesha-server-and-external-provisioner#105

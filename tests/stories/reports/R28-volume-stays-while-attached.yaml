# Report R28: the PVC is deleted while the volume is attached to a shut-down node. pod-1 was force
# deleted, so the PVC is unused. The `cluster` stories cover the six minutes before the force
# detach.
title: A released PV is not deleted while it is attached
model: volume
given:
  classes:
    - {name: block, volumeBindingMode: Immediate, reclaimPolicy: Delete}
  nodes:
    - name: node-a
    - name: node-b
  claims:
    - {name: claim-1, storageClassName: block, storage: 10Gi, accessModes: [ReadWriteOnce]}
steps:
  - attach: {claim: claim-1, node: node-a}
  - mount: {claim: claim-1, node: node-a, pod: pod-1}
    expect:
      outcome: ok
      volumes: {pv-1: {pods: {node-a: [pod-1]}}}
  - unmount: {claim: claim-1, node: node-a, pod: pod-1}
  - delete-claim: {claim: claim-1}
    expect:
      outcome: ok
      claims: {claim-1: absent}
      volumes: {pv-1: {phase: Released, attached: [node-a]}}
  - force-detach: {claim: claim-1, node: node-a}
    expect: {outcome: ok}
expect:
  claims: {claim-1: absent}
  volumes: {}
because: kubernetes-csi/external-attacher#66

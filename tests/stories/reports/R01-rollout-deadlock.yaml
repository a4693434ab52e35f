# Report R01, without the Deployment or timing: the attach to the new pod's node is rejected while
# the old pod runs. The `cluster` stories show that the rollout never stops the old pod.
title: The new pod of a rollout waits for a volume that the old pod still uses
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
  - mount: {claim: claim-1, node: node-a, pod: app-old}
  - attach: {claim: claim-1, node: node-b}
    expect: {outcome: attached-elsewhere}
  - mount: {claim: claim-1, node: node-b, pod: app-new}
    expect:
      outcome: not-attached-here
      volumes: {pv-1: {attached: [node-a], pods: {node-a: [app-old]}}}
  # The report's fix is Recreate, which stops the old pod first.
  - unmount: {claim: claim-1, node: node-a, pod: app-old}
  - detach: {claim: claim-1, node: node-a}
  - attach: {claim: claim-1, node: node-b}
    expect: {outcome: ok}
  - mount: {claim: claim-1, node: node-b, pod: app-new}
    expect: {outcome: ok}
expect:
  volumes: {pv-1: {attached: [node-b], pods: {node-b: [app-new]}}}
because: attached-elsewhere

# Report R62: pre-bound PVCs are handed out by name. The story picks the spares because the model
# has no allocator. It shows the cost of provisioning early: the spare for ag-5 is in a zone that is
# full.
title: A pre-provisioned volume is fast, but its zone is already fixed
model: volume
given:
  classes:
    - {name: block, volumeBindingMode: Immediate, reclaimPolicy: Delete}
    - {name: late, volumeBindingMode: WaitForFirstConsumer, reclaimPolicy: Delete}
  nodes:
    - {name: node-a, zone: zone-1}
    - {name: node-b, zone: zone-2}
  claims:
    - {name: spare-1, storageClassName: block, storage: 10Gi, accessModes: [ReadWriteOnce], zone: zone-1}
    - {name: spare-2, storageClassName: block, storage: 10Gi, accessModes: [ReadWriteOnce], zone: zone-2}
    - {name: spare-3, storageClassName: late, storage: 10Gi, accessModes: [ReadWriteOnce]}
steps:
  # ag-1 takes a spare, so nothing has to be provisioned.
  - attach: {claim: spare-1, node: node-a}
    expect:
      outcome: ok
      claims: {spare-1: {volume: pv-1}, spare-3: {phase: Pending}}
  - mount: {claim: spare-1, node: node-a, pod: ag-1}
    expect: {outcome: ok}
  # ag-2 requests more than a spare has and is provisioned normally.
  - create-claim: {name: ag-2, storageClassName: block, storage: 20Gi, accessModes: [ReadWriteOnce], zone: zone-1}
    expect:
      outcome: ok
      claims: {ag-2: {phase: Bound, volume: pv-3}}
      volumes: {pv-2: {claim: spare-2}}
  # zone-2 is full, so ag-5 can only run on node-a, but it still takes spare-2.
  - attach: {claim: spare-2, node: node-a}
    expect:
      outcome: zone-mismatch
      volumes: {pv-2: {zone: zone-2, attached: []}}
expect:
  # The spare with the WaitForFirstConsumer StorageClass was never provisioned.
  claims: {spare-3: {phase: Pending}}
  volumes:
    pv-1: {zone: zone-1, attached: [node-a], pods: {node-a: [ag-1]}}
    pv-2: {zone: zone-2, attached: []}
    pv-3: {storage: 20Gi}
    pv-4: absent
because: dam-agents/dam#693

title: When two rules reject a command, the earlier one is reported
model: volume
given:
  classes:
    - {name: disk, volumeBindingMode: Immediate, reclaimPolicy: Delete}
    - {name: late, volumeBindingMode: WaitForFirstConsumer, reclaimPolicy: Retain}
  nodes:
    - {name: node-a, zone: zone-a}
    - {name: node-b, zone: zone-b}
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOncePod]}
    - {name: zonal, storageClassName: late, storage: 20Gi, accessModes: [ReadWriteOnce]}
    - {name: pending, storageClassName: late, storage: 20Gi, accessModes: [ReadWriteOnce]}
steps:
  # In each group, the first rejected step breaks two rules, and the next only the later one.
  - create-claim: {name: new, storageClassName: gold, storage: 0Gi, accessModes: [ReadWriteOnce]}
    expect: {outcome: unknown-class}
  - create-claim: {name: new, storageClassName: disk, storage: 0Gi, accessModes: [ReadWriteOnce]}
    expect: {outcome: invalid-size}

  - create-claim: {name: pending, storageClassName: gold, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect: {outcome: unknown-class}
  - create-claim: {name: pending, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect: {outcome: claim-exists}

  - create-claim: {name: pending, storageClassName: disk, storage: 0Gi, accessModes: [ReadWriteOnce]}
    expect: {outcome: invalid-size}
  - create-claim: {name: pending, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect: {outcome: claim-exists}

  - mount: {claim: pending, node: node-a, pod: web-1}
    expect: {outcome: not-provisioned}
  - mount: {claim: data, node: node-a, pod: web-1}
    expect: {outcome: not-attached-here}

  - attach: {claim: zonal, node: node-a}
    expect: {outcome: ok}
  - attach: {claim: data, node: node-a}
  - attach: {claim: zonal, node: node-b}
    expect: {outcome: zone-mismatch}
  - attach: {claim: data, node: node-b}
    expect: {outcome: attached-elsewhere}

  - mount: {claim: zonal, node: node-a, pod: web-1}
  - mount: {claim: data, node: node-a, pod: web-1}
  - mount: {claim: data, node: node-b, pod: web-2}
    expect: {outcome: not-attached-here}
  - mount: {claim: data, node: node-a, pod: web-2}
    expect: {outcome: single-pod-only}

  # A Terminating PVC is reported before each of the last four rules.
  - delete-claim: {claim: zonal}
  - delete-claim: {claim: data}
  - attach: {claim: zonal, node: node-b}
    expect: {outcome: claim-terminating}
  - attach: {claim: data, node: node-b}
    expect: {outcome: claim-terminating}
  - mount: {claim: data, node: node-b, pod: web-2}
    expect: {outcome: claim-terminating}
  - mount: {claim: data, node: node-a, pod: web-2}
    expect: {outcome: claim-terminating}

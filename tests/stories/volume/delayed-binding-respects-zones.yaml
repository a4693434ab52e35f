title: A WaitForFirstConsumer PVC binds to the smallest PV that its node can access
model: volume
given:
  classes:
    - {name: late, volumeBindingMode: WaitForFirstConsumer, reclaimPolicy: Retain}
  nodes:
    - {name: node-a, zone: zone-a}
    - {name: node-b, zone: zone-b}
    - {name: no-zone}
  claims:
    - {name: old-1, storageClassName: late, storage: 40Gi, accessModes: [ReadWriteOnce]}
    - {name: old-2, storageClassName: late, storage: 20Gi, accessModes: [ReadWriteOnce]}
    - {name: old-3, storageClassName: late, storage: 30Gi, accessModes: [ReadWriteOnce]}
    - {name: old-4, storageClassName: late, storage: 35Gi, accessModes: [ReadWriteOnce]}
steps:
  - attach: {claim: old-1, node: node-a}
  - detach: {claim: old-1}
  - attach: {claim: old-2, node: node-b}
  - detach: {claim: old-2}
  - attach: {claim: old-3, node: node-a}
  - detach: {claim: old-3}
  - attach: {claim: old-4, node: no-zone}
  - detach: {claim: old-4}
  - delete-claim: {claim: old-1}
  - clear-claim-ref: {volume: pv-1}
    expect: {events: [made-available pv-1]}
  - delete-claim: {claim: old-2}
  - clear-claim-ref: {volume: pv-2}
    expect: {events: [made-available pv-2]}
  - delete-claim: {claim: old-3}
  - clear-claim-ref: {volume: pv-3}
    expect: {events: [made-available pv-3]}
  - delete-claim: {claim: old-4}
  - clear-claim-ref: {volume: pv-4}
    expect: {events: [made-available pv-4]}

  # No accessible PV is large enough.
  - create-claim: {name: a, storageClassName: late, storage: 36Gi, accessModes: [ReadWriteOnce]}
  - attach: {claim: a, node: node-b}
    expect: {events: [provisioned pv-5 a, attached pv-5 node-b]}
  - create-claim: {name: b, storageClassName: late, storage: 41Gi, accessModes: [ReadWriteOnce]}
  - attach: {claim: b, node: node-a}
    expect: {events: [provisioned pv-6 b, attached pv-6 node-a]}
  # The smallest PV is in zone-b. Each PVC gives its PV back, so that the next has the same choice.
  - create-claim: {name: c, storageClassName: late, storage: 10Gi, accessModes: [ReadWriteOnce]}
  - attach: {claim: c, node: node-a}
    expect: {events: [bound pv-3 c, attached pv-3 node-a]}
  - detach: {claim: c}
  - delete-claim: {claim: c}
  - clear-claim-ref: {volume: pv-3}
    expect: {outcome: ok}
  - create-claim: {name: d, storageClassName: late, storage: 10Gi, accessModes: [ReadWriteOnce]}
  - attach: {claim: d, node: node-b}
    expect: {events: [bound pv-2 d, attached pv-2 node-b]}
  - detach: {claim: d}
  - delete-claim: {claim: d}
  - clear-claim-ref: {volume: pv-2}
    expect: {outcome: ok}
  # A volume without a zone is accessible from every node.
  - create-claim: {name: e, storageClassName: late, storage: 32Gi, accessModes: [ReadWriteOnce]}
  - attach: {claim: e, node: node-a}
    expect: {events: [bound pv-4 e, attached pv-4 node-a]}
  - detach: {claim: e}
  - delete-claim: {claim: e}
  - clear-claim-ref: {volume: pv-4}
    expect: {outcome: ok}
  # A node without a zone can access every volume.
  - create-claim: {name: f, storageClassName: late, storage: 10Gi, accessModes: [ReadWriteOnce]}
  - attach: {claim: f, node: no-zone}
    expect: {events: [bound pv-2 f, attached pv-2 no-zone]}
  - detach: {claim: f}
  - delete-claim: {claim: f}
  - clear-claim-ref: {volume: pv-2}
    expect: {outcome: ok}
  - create-claim: {name: g, storageClassName: late, storage: 36Gi, accessModes: [ReadWriteOnce]}
  - attach: {claim: g, node: no-zone}
    expect: {events: [bound pv-1 g, attached pv-1 no-zone]}

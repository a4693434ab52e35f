title: An Immediate PVC binds to the smallest PV in any zone
model: volume
given:
  classes:
    - {name: kept, volumeBindingMode: Immediate, reclaimPolicy: Retain}
  nodes:
    - {name: node-a, zone: zone-a}
  claims:
    - {name: old-1, storageClassName: kept, storage: 40Gi, accessModes: [ReadWriteOnce], zone: zone-a}
    - {name: old-2, storageClassName: kept, storage: 20Gi, accessModes: [ReadWriteOnce], zone: zone-b}
    - {name: old-3, storageClassName: kept, storage: 35Gi, accessModes: [ReadWriteOnce]}
steps:
  - delete-claim: {claim: old-1}
  - clear-claim-ref: {volume: pv-1}
    expect: {events: [made-available pv-1]}
  - delete-claim: {claim: old-2}
  - clear-claim-ref: {volume: pv-2}
    expect: {events: [made-available pv-2]}
  - delete-claim: {claim: old-3}
  - clear-claim-ref: {volume: pv-3}
    expect: {events: [made-available pv-3]}

  - create-claim: {name: too-large, storageClassName: kept, storage: 41Gi, accessModes: [ReadWriteOnce]}
    expect: {events: [claim-created too-large, provisioned pv-4 too-large]}
  # The PV controller binds the PVC before a node is known, so it ignores the zones of the PVs.
  - create-claim: {name: a, storageClassName: kept, storage: 10Gi, accessModes: [ReadWriteOnce]}
    expect: {events: [claim-created a, bound pv-2 a]}
  - delete-claim: {claim: a}
  - clear-claim-ref: {volume: pv-2}
    expect: {outcome: ok}
  # The PVC's zone applies only to provisioning.
  - create-claim: {name: b, storageClassName: kept, storage: 10Gi, accessModes: [ReadWriteOnce], zone: zone-a}
    expect: {events: [claim-created b, bound pv-2 b]}
  - delete-claim: {claim: b}
  - clear-claim-ref: {volume: pv-2}
    expect: {outcome: ok}
  - create-claim: {name: c, storageClassName: kept, storage: 21Gi, accessModes: [ReadWriteOnce], zone: zone-b}
    expect: {events: [claim-created c, bound pv-3 c]}
  - delete-claim: {claim: c}
  - clear-claim-ref: {volume: pv-3}
    expect: {outcome: ok}
  - create-claim: {name: d, storageClassName: kept, storage: 36Gi, accessModes: [ReadWriteOnce], zone: zone-c}
    expect: {events: [claim-created d, bound pv-1 d]}

title: A PVC binds to the smallest Available PV of its class and access mode
model: volume
given:
  classes:
    - {name: disk, volumeBindingMode: Immediate, reclaimPolicy: Delete}
    - {name: kept, volumeBindingMode: Immediate, reclaimPolicy: Retain}
  nodes:
    - {name: node-a, zone: zone-a}
  claims:
    - {name: old-1, storageClassName: kept, storage: 50Gi, accessModes: [ReadWriteOnce]}
    - {name: old-2, storageClassName: kept, storage: 30Gi, accessModes: [ReadWriteOnce]}
    - {name: old-3, storageClassName: kept, storage: 10Gi, accessModes: [ReadWriteOnce]}
    - {name: old-4, storageClassName: kept, storage: 30Gi, accessModes: [ReadWriteOnce]}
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
  - delete-claim: {claim: old-4}
  - clear-claim-ref: {volume: pv-4}
    expect: {events: [made-available pv-4]}

  - create-claim: {name: other-class, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}
    expect: {events: [claim-created other-class, provisioned pv-5 other-class]}
  - create-claim: {name: other-mode, storageClassName: kept, storage: 10Gi, accessModes: [ReadWriteMany]}
    expect: {events: [claim-created other-mode, provisioned pv-6 other-mode]}
  # The older of the two 30Gi volumes, then the other, then the 50Gi volume.
  - create-claim: {name: a, storageClassName: kept, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect: {events: [claim-created a, bound pv-2 a]}
  - create-claim: {name: b, storageClassName: kept, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect: {events: [claim-created b, bound pv-4 b]}
  - create-claim: {name: c, storageClassName: kept, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect: {events: [claim-created c, bound pv-1 c]}
  # 10Gi is too small.
  - create-claim: {name: d, storageClassName: kept, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect: {events: [claim-created d, provisioned pv-7 d]}
  # A volume may fit exactly.
  - create-claim: {name: e, storageClassName: kept, storage: 10Gi, accessModes: [ReadWriteOnce]}
    expect: {events: [claim-created e, bound pv-3 e]}

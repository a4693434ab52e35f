title: A PV that was made Available while attached constrains its next PVC
model: volume
given:
  classes:
    - {name: late, volumeBindingMode: WaitForFirstConsumer, reclaimPolicy: Retain}
  nodes:
    - {name: node-a, zone: zone-a}
    - {name: no-zone}
  claims:
    - {name: old, storageClassName: late, storage: 20Gi, accessModes: [ReadWriteOnce]}
steps:
  - attach: {claim: old, node: no-zone}
  - delete-claim: {claim: old}
  - clear-claim-ref: {volume: pv-1}
    expect: {events: [made-available pv-1]}

  - create-claim: {name: new, storageClassName: late, storage: 20Gi, accessModes: [ReadWriteOnce]}
  # A rejected command binds nothing.
  - attach: {claim: new, node: node-a}
    expect:
      outcome: attached-elsewhere
      claims: {new: {phase: Pending}}
  - attach: {claim: new, node: no-zone}
    expect: {events: [bound pv-1 new, already-attached pv-1 no-zone]}

title: Reasons why a PVC does not bind to the PV that it names
model: cluster
because: checkVolumeSatisfyClaim
given:
  drivers: [{name: block}]
  nodes: [{name: node-a}]
  volumes:
    - {name: pv-small, driver: block, storage: 10G, accessModes: [ReadWriteOnce]}
    - {name: pv-raw, driver: block, storage: 10Gi, accessModes: [ReadWriteOnce], volumeMode: Block}
    - {name: pv-one, driver: block, storage: 10Gi, accessModes: [ReadWriteOnce]}
    - {name: pv-gold, driver: block, storage: 10Gi, accessModes: [ReadWriteOnce], volumeAttributesClassName: gold}
    - {name: pv-kept, driver: block, storage: 10Gi, accessModes: [ReadWriteOnce], claimRef: {name: another}}
    # A PV that is reserved for the PVC is not checked against the request.
    - {name: pv-mine, driver: block, storage: 1Gi, storageClassName: other, accessModes: [ReadWriteOnce], claimRef: {name: mine}}
    - {name: pv-large, driver: block, storage: 100Gi, accessModes: [ReadWriteOnce, ReadWriteMany]}
  claims:
    - {name: small, storage: 10Gi, accessModes: [ReadWriteOnce], volumeName: pv-small}
    - {name: raw, storage: 10Gi, accessModes: [ReadWriteOnce], volumeName: pv-raw}
    - {name: many, storage: 10Gi, accessModes: [ReadWriteOnce, ReadWriteMany], volumeName: pv-one}
    - {name: plain, storage: 10Gi, accessModes: [ReadWriteOnce], volumeName: pv-gold}
    - {name: thief, storage: 10Gi, accessModes: [ReadWriteOnce], volumeName: pv-kept}
    - {name: mine, storage: 10Gi, accessModes: [ReadWriteOnce], volumeName: pv-mine}
    - {name: more, storage: 1.5Gi, accessModes: [ReadWriteOnce], volumeName: pv-large}
steps:
  - advance: {by: 1h}
expect:
  claims:
    small: {phase: Pending, blockedBy: volume-too-small}
    raw: {phase: Pending, blockedBy: volume-mode-mismatch}
    many: {phase: Pending, blockedBy: access-modes-mismatch}
    plain: {phase: Pending, blockedBy: attributes-mismatch}
    thief: {phase: Pending, blockedBy: volume-already-bound}
    mine: {phase: Bound, volume: pv-mine}
    more: {phase: Bound, volume: pv-large}

# Chapter: 簡略化したこと, items 2 and 3. The chapter checks no sizes and has no pre-existing
# volumes. In the model, a PV whose claimRef was cleared is Available, and a PVC binds to the
# smallest one that is large enough.
title: An Available PV binds only to a PVC that it is large enough for
model: volume
given:
  classes:
    - {name: kept, volumeBindingMode: Immediate, reclaimPolicy: Retain}
  nodes:
    - name: node-a
  claims:
    - {name: small, storageClassName: kept, storage: 10Gi, accessModes: [ReadWriteOnce]}
    - {name: large, storageClassName: kept, storage: 100Gi, accessModes: [ReadWriteOnce]}
steps:
  - delete-claim: {claim: small}
  - delete-claim: {claim: large}
  - clear-claim-ref: {volume: pv-1}
  - clear-claim-ref: {volume: pv-2}
    expect:
      outcome: ok
      volumes: {pv-1: {phase: Available, storage: 10Gi}, pv-2: {phase: Available, storage: 100Gi}}
  - create-claim: {name: data, storageClassName: kept, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect:
      outcome: ok
      claims: {data: {phase: Bound, volume: pv-2}}
      volumes: {pv-1: {phase: Available}}
  - create-claim: {name: logs, storageClassName: kept, storage: 5Gi, accessModes: [ReadWriteOnce]}
    expect:
      outcome: ok
      claims: {logs: {phase: Bound, volume: pv-1}}
  - create-claim: {name: more, storageClassName: kept, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect:
      outcome: ok
      claims: {more: {phase: Bound, volume: pv-3}}
expect:
  volumes:
    pv-1: {phase: Bound, claim: logs, storage: 10Gi}
    pv-2: {phase: Bound, claim: data, storage: 100Gi}
    pv-3: {phase: Bound, claim: more, storage: 20Gi}
because: kubernetes component-helpers storage/volume/pv_helpers.go, FindMatchingVolume

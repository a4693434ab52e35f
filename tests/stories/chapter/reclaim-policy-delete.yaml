# Chapter: ① 要求と実体, code for Reclaim, Delete. 対照と実例, table of claims, row 4, and note 6.
title: With Delete, the PV is deleted with its PVC
model: volume
given:
  classes:
    - {name: disk, volumeBindingMode: Immediate, reclaimPolicy: Delete}
  nodes:
    - name: node-a
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
steps:
  - attach: {claim: data, node: node-a}
    expect:
      outcome: ok
      volumes: {pv-1: {attached: [node-a]}}
  - detach: {claim: data, node: node-a}
    expect:
      outcome: ok
      volumes: {pv-1: {phase: Bound, reclaimPolicy: Delete, attached: []}}
  - delete-claim: {claim: data}
    expect:
      outcome: ok
      claims: {data: absent}
      volumes: {}
  # A new PVC with the same name gets a new volume.
  - create-claim: {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect: {outcome: ok}
expect:
  claims: {data: {phase: Bound, volume: pv-2}}
  volumes: {pv-1: absent, pv-2: {phase: Bound, attached: []}}
because: external-provisioner, DeleteVolume of a Released volume

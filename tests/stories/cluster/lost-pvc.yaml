title: A PVC that has lost its PV
model: cluster
because: volume-lost
given:
  drivers: [{name: block}]
  nodes: [{name: node-a}]
  volumes:
    - {name: pv-a, driver: block, storage: 10Gi, accessModes: [ReadWriteOnce], reclaimPolicy: Retain}
    - {name: pv-b, driver: block, storage: 10Gi, accessModes: [ReadWriteOnce], reclaimPolicy: Retain}
    - {name: pv-c, driver: block, storage: 10Gi, accessModes: [ReadWriteOnce], reclaimPolicy: Retain}
  claims:
    - {name: again, storage: 10Gi, accessModes: [ReadWriteOnce], volumeName: pv-a}
    - {name: uid-cleared, storage: 10Gi, accessModes: [ReadWriteOnce], volumeName: pv-b}
    - {name: pv-deleted, storage: 10Gi, accessModes: [ReadWriteOnce], volumeName: pv-c}
steps:
  - advance: {by: 20s}
  # The PVC binds to its PV again.
  - clear-claim-ref: {volume: pv-a}
  # With only the UID cleared, the PV counts as belonging to another PVC.
  - clear-claim-ref: {volume: pv-b, uidOnly: true}
  - delete-volume: {volume: pv-c}
  - clear-claim-ref: {volume: pv-c, uidOnly: true}
  # In a real cluster, a PVC becomes Lost only at the PV controller's next resync.
  - advance: {by: 20s}
  - create-pod: {name: web, claims: [uid-cleared]}
  - advance: {by: 1h}
    expect:
      claims:
        again: {phase: Bound, volume: pv-a, blockedBy: absent}
        uid-cleared: {phase: Lost, blockedBy: volume-lost, recoversIn: never}
        pv-deleted: {phase: Lost}
      volumes: {pv-a: {phase: Bound}, pv-b: {phase: Available}, pv-c: absent}
      pods: {web: {status: Pending, unschedulable: {volume-lost: 1}}}
  - clear-claim-ref: {volume: pv-b}
  - advance: {by: 5m}
expect:
  claims: {uid-cleared: {phase: Bound, volume: pv-b}}
  pods: {web: {status: Running}}

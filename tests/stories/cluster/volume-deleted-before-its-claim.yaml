title: A PV is deleted before its PVC
model: cluster
because: volume-bound
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block}
    - {name: kept, provisioner: block, reclaimPolicy: Retain}
  nodes: [{name: node-a}, {name: node-b}]
  volumes:
    - {name: pv-free, driver: block, storage: 10Gi, accessModes: [ReadWriteOnce], reclaimPolicy: Delete}
  claims:
    - {name: one, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}
    - {name: two, storageClassName: kept, storage: 10Gi, accessModes: [ReadWriteOnce]}
  pods:
    - {name: web, claims: [one], nodeSelector: [{key: kubernetes.io/hostname, value: node-a}]}
steps:
  - delete-volume: {volume: pv-none}
    expect: {outcome: unknown-volume}
  - advance: {by: 5m}
    expect: {pods: {web: {status: Running}}, claims: {one: {volume: pv-2}, two: {volume: pv-3}}}
  - delete-volume: {volume: pv-free}
  - delete-volume: {volume: pv-2}
  - delete-volume: {volume: pv-3}
  - advance: {by: 1h}
    expect:
      pods: {web: {status: Running}}
      volumes:
        pv-free: absent
        pv-2: {phase: Bound, terminating: true, deletionBlockedBy: volume-bound}
        pv-3: {phase: Bound, terminating: true, deletionBlockedBy: volume-bound}
  # The pod keeps running, but the volume can no longer be attached to another node.
  - delete-pod: {pod: web}
  - advance: {by: 5m}
  - create-pod: {name: next, claims: [one], nodeSelector: [{key: kubernetes.io/hostname, value: node-b}]}
  - create-claim: {name: named, storage: 1Gi, accessModes: [ReadWriteOnce], storageClassName: disk, volumeName: pv-2}
  - advance: {by: 1h}
    expect:
      pods: {next: {status: ContainerCreating, blockedBy: volume-marked-for-deletion}}
      claims: {named: {phase: Pending, blockedBy: volume-already-bound}}
  - delete-pod: {pod: next}
  - advance: {by: 1h}
  - delete-claim: {claim: one}
  - delete-claim: {claim: two}
  - advance: {by: 1h}
expect:
  claims: {one: absent, two: absent}
  volumes: {pv-2: absent, pv-3: absent}

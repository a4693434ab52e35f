title: ReadWriteOncePod and a second pod
model: cluster
because: single-pod-only
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOncePod]}
  pods:
    - {name: web-1, claims: [data]}
steps:
  - advance: {by: 5m}
    expect: {pods: {web-1: {status: Running, node: node-a}}}
  - create-pod: {name: web-2, claims: [data]}
  - advance: {by: 1h}
    expect:
      # The pod fits no node, not even that of the first pod. There is no Multi-Attach event.
      pods: {web-2: {status: Pending, unschedulable: {single-pod-only: 2}, multiAttachEvents: 0, recoversIn: never}}
    because: single-pod-only
  - delete-pod: {pod: web-1}
  - advance: {by: 3m}
    expect: {pods: {web-2: {status: Running}}}
  - create-claim: {name: mixed, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOncePod, ReadWriteOnce]}
    expect: {outcome: invalid-access-modes, claims: {mixed: absent}}
    because: invalid-access-modes
expect:
  volumes: {pv-1: {maxConcurrentWriters: 1, damage: none}}

title: Deleting the Node object
model: cluster
because: still-in-use
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}, {name: node-b}]
  statefulSets:
    - name: web
      volumeClaimTemplates:
        - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
steps:
  - advance: {by: 5m}
  - power-off: {node: node-a}
  - advance: {by: 10m}
  - delete-node: {node: node-a}
  - advance: {by: 39s}
    expect: {pods: {web-0: {status: Terminating, blockedBy: termination-unconfirmed, recoversIn: {from: 1s, to: 41s}}}}
  - advance: {by: 52s}
    expect:
      pods:
        web-0:
          status: ContainerCreating
          node: node-b
          why: [not-attached, attached-elsewhere, still-in-use]
          recoversIn: {from: 5m8s, to: 5m50s}
    because: still-in-use
  - advance: {by: 6m45s}
expect:
  # This is slower than the taint: 40 to 80 s, plus six minutes.
  pods: {web-0: {status: Running, runningSince: {from: 21m40s, to: 23m6s}}}
  volumes: {pv-1: {attached: [node-b], damage: none}}

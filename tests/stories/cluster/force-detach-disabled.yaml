title: With force detach disabled, the volume stays attached until the node is tainted
model: cluster
because: still-in-use
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}, {name: node-b}]
  disableForceDetachOnTimeout: true
  statefulSets:
    - name: web
      volumeClaimTemplates:
        - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
steps:
  - advance: {by: 5m}
  - power-off: {node: node-a}
  - advance: {by: 10m}
  - force-delete-pod: {pod: web-0}
  - advance: {by: 24h}
    expect: {pods: {web-0: {status: ContainerCreating, blockedBy: still-in-use, recoversIn: never}}}
    because: still-in-use
  - taint-out-of-service: {node: node-a}
  - advance: {by: 1m}
expect:
  pods: {web-0: {status: Running, node: node-b}}
  volumes: {pv-1: {damage: none}}

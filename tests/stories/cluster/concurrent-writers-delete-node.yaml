title: Deleting a Node that is only partitioned
model: cluster
because: deleting a Node does not stop its machine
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
  - disconnect: {node: node-a}
  - delete-node: {node: node-a}
  - advance: {by: 9m}
expect:
  pods: {web-0: {status: Running, node: node-b}}
  volumes: {pv-1: {attached: [node-b], writers: 2, damage: concurrent-writers}}

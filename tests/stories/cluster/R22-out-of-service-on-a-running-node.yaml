title: The out-of-service taint on a running node causes two writers
model: cluster
because: the taint asserts that the node is shut down, and nothing verifies it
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
  - advance: {by: 2m}
  - taint-out-of-service: {node: node-a}
  - advance: {by: 2m}
expect:
  pods: {web-0: {status: Running, node: node-b}}
  nodes: {node-a: {processes: [web-0]}, node-b: {processes: [web-0]}}
  volumes: {pv-1: {writers: 2, damage: concurrent-writers}}

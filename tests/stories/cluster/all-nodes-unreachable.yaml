title: No pods are evicted when every node is unreachable
model: cluster
because: eviction-stopped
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
  - disconnect: {node: node-b}
  - advance: {by: 24h}
    expect:
      nodes: {node-a: {ready: false, unreachable: false}}
      pods: {web-0: {status: Running, ready: false, blockedBy: eviction-stopped, recoversIn: never}}
  - connect: {node: node-b}
  - advance: {by: 6m}
expect:
  # A node in another zone recovers. The first node is tainted again, and its pods get their 300 s.
  nodes: {node-a: {unreachable: true}}
  pods: {web-0: {status: Terminating}}

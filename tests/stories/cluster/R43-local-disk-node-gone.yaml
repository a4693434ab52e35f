title: A local volume on a node that no longer exists
model: cluster
because: node-missing
given:
  drivers: [{name: local, kind: local}]
  classes: [{name: disk, provisioner: local, volumeBindingMode: WaitForFirstConsumer}]
  nodes: [{name: node-a}, {name: node-b}]
  statefulSets:
    - name: web
      volumeClaimTemplates:
        - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
steps:
  - advance: {by: 5m}
    expect: {pods: {web-0: {node: node-a}}, volumes: {pv-1: {topology: [node-a]}}}
  - power-off: {node: node-a}
  - delete-node: {node: node-a}
  - advance: {by: 1h}
    expect: {pods: {web-0: {status: Pending, unschedulable: {volume-node-affinity-conflict: 1}, recoversIn: never}}}
    because: volume-node-affinity-conflict
  - delete-claim: {claim: data-web-0}
  - delete-pod: {pod: web-0}
  - advance: {by: 5m}
expect:
  pods: {web-0: {status: Running, node: node-b}}
  claims: {data-web-0: {volume: pv-2}}
  volumes:
    pv-1: {phase: Released, deletionBlockedBy: node-missing}
    pv-2: {topology: [node-b]}

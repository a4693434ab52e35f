# A counterexample to "at most one writer at a time". State-space exploration finds the shortest
# ones; this one uses force deletion.
title: Force deleting a pod on a node that is only partitioned
model: cluster
because: Terminating does not mean stopped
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
  - advance: {by: 10m}
    expect: {pods: {web-0: {status: Terminating, processRunning: true}}}
  - force-delete-pod: {pod: web-0}
  - advance: {by: 5m59s}
    expect:
      # Two pods have the same identity. For six minutes, only the attachment keeps them apart.
      nodes: {node-a: {processes: [web-0]}}
      pods: {web-0: {status: ContainerCreating, node: node-b}}
      volumes: {pv-1: {writers: 1, damage: none}}
  - advance: {by: 1m}
expect:
  nodes: {node-a: {processes: [web-0]}, node-b: {processes: [web-0]}}
  volumes: {pv-1: {attached: [node-b], writers: 2, damage: concurrent-writers}}

title: Restarting the controllers resets their timers
model: cluster
because: controllers keep their timers in memory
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
  - advance: {by: 5m}
    expect: {pods: {web-0: {status: Running, ready: false, blockedBy: taint-tolerated, recoversIn: {from: 40s, to: 1m1s}}}}
  - restart-controllers: {}
  - advance: {by: 4m59s}
    expect: {pods: {web-0: {status: Running, ready: false}}}
  - advance: {by: 10s}
    expect: {pods: {web-0: {status: Terminating}}}
  - force-delete-pod: {pod: web-0}
  - advance: {by: 5m}
  - restart-controllers: {}
  - advance: {by: 5m59s}
    expect: {pods: {web-0: {status: ContainerCreating, blockedBy: still-in-use}}}
  - advance: {by: 1m}
expect:
  pods: {web-0: {status: Running, node: node-b}}

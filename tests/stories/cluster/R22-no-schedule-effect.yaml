title: With NoSchedule, the taint does not shorten the 300 s toleration
model: cluster
because: taint-tolerated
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
  - advance: {by: 2m}
  - taint-out-of-service: {node: node-a, effect: NoSchedule}
  - advance: {by: 3m}
    expect: {pods: {web-0: {status: Running, ready: false, blockedBy: taint-tolerated}}}
  - advance: {by: 3m}
expect:
  pods: {web-0: {status: Running, node: node-b, runningSince: {from: 10m40s, to: 12m1s}}}

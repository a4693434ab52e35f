title: A StatefulSet on a powered-off node
model: cluster
because: old-pod-remains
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
    expect: {pods: {web-0: {status: Running, node: node-a}}}
  - power-off: {node: node-a}
  - advance: {by: 39s}
    expect:
      nodes: {node-a: {ready: true}}
      # The API still reports Running, although no process runs.
      pods: {web-0: {status: Running, processRunning: false, blockedBy: node-monitor-grace-period, recoversIn: {from: 1s, to: 21s}}}
  - advance: {by: 22s}
    expect:
      nodes: {node-a: {ready: false, unreachable: true}}
      pods: {web-0: {status: Running, ready: false, blockedBy: taint-tolerated, recoversIn: {from: 4m38s, to: 5m}}}
  - advance: {by: 5m}
    expect: {pods: {web-0: {status: Terminating, blockedBy: termination-unconfirmed, recoversIn: never}}}
  - advance: {by: 48h}
expect:
  pods: {web-0: {status: Terminating}}
  workloads: {web: {pods: 0, why: [old-pod-remains, termination-unconfirmed], recoversIn: never}}
  volumes: {pv-1: {attached: [node-a], writers: 0}}

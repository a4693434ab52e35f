title: A volume cannot leave a lost zone
model: cluster
because: volume-node-affinity-conflict
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a, zone: zone-1}, {name: node-b, zone: zone-2}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
  deployments:
    - {name: app, claims: [data]}
steps:
  - advance: {by: 5m}
    expect: {pods: {app-1: {status: Running, node: node-a}}}
  - power-off: {node: node-a}
  - delete-node: {node: node-a}
  - advance: {by: 2h}
    expect:
      pods:
        app-1: absent
        app-2: {status: Pending, unschedulable: {volume-node-affinity-conflict: 1}, recoversIn: never}
      volumes: {pv-1: {phase: Bound, topology: [zone-1]}}
    because: volume-node-affinity-conflict
  - join: {name: node-c, zone: zone-1}
  - advance: {by: 10m}
expect:
  pods: {app-2: {status: Running, node: node-c}}
  volumes: {pv-1: {attached: [node-c], damage: none}}

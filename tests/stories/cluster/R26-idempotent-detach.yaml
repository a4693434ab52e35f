title: A driver that treats a missing machine as detached recovers automatically
model: cluster
because: this is the fix that the report recommends
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
  deployments:
    - {name: app, claims: [data]}
steps:
  - advance: {by: 5m}
  - power-off: {node: node-a}
  - delete-node: {node: node-a}
  - advance: {by: 10m}
expect:
  pods: {app-2: {status: Running, runningSince: {from: 11m40s, to: 13m6s}}}
  volumes: {pv-1: {attachments: [node-b]}}

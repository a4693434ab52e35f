title: Two replicas on one node share the volume
model: cluster
because: ReadWriteOnce limits nodes, not pods
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
  deployments:
    - {name: app, claims: [data], replicas: 2}
steps:
  - advance: {by: 5m}
expect:
  workloads: {app: {pods: 2, ready: 2}}
  # ReadWriteOnce limits nodes, not pods, so it allows two writers.
  volumes: {pv-1: {attached: [node-a], writers: 2, damage: none}}

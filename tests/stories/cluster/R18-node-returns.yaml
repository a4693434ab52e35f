title: Everything recovers when the node returns
model: cluster
because: the kubelet confirms that the old pod has terminated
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
  - advance: {by: 1h}
  - power-on: {node: node-a}
  - advance: {by: 10m}
expect:
  nodes: {node-a: {ready: true, unreachable: false}}
  pods: {web-0: {status: Running}}
  volumes: {pv-1: {maxConcurrentWriters: 1, damage: none}}

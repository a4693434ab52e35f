title: The out-of-service taint on a node that is shut down
model: cluster
because: node-unavailable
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
    expect: {nodes: {node-a: {ready: false}}, pods: {web-0: {status: Running, ready: false}}}
  - taint-out-of-service: {node: node-a}
  # The pod is garbage collected within 20 s. The volume is then detached without delay and
  # attached, and the new pod starts.
  - advance: {by: 1m}
    expect:
      pods: {web-0: {status: Running, node: node-b, runningSince: {from: 7m, to: 8m}}}
      volumes: {pv-1: {attached: [node-b], maxConcurrentWriters: 1, damage: none}}
  - power-on: {node: node-a}
  - advance: {by: 10m}
    expect: {nodes: {node-a: {ready: true, outOfService: true}}}
  # The taint has to be removed manually.
  - create-pod: {name: other, nodeSelector: [{key: kubernetes.io/hostname, value: node-a}]}
  - advance: {by: 1h}
    expect: {pods: {other: {status: Pending, unschedulable: {node-unavailable: 1, node-affinity-mismatch: 1}}}}
    because: node-unavailable
  - untaint: {node: node-a}
  - advance: {by: 1m}
expect:
  pods: {other: {status: Running, node: node-a}}

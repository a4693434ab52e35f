title: The CSI states of a volume
model: cluster
because: each state transition is a CSI call
given:
  drivers: [{name: block}, {name: share, kind: file}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
    - {name: files, provisioner: share}
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
    - {name: shared, storageClassName: files, storage: 20Gi, accessModes: [ReadWriteMany]}
  pods:
    - {name: web, claims: [data, shared], nodeSelector: [{key: kubernetes.io/hostname, value: node-a}]}
steps:
  - settle: {within: 5m}
    expect:
      volumes:
        pv-1: {csi: {node-a: PUBLISHED}, csiMode: MULTI_NODE_MULTI_WRITER}
        pv-2: {csi: {node-a: PUBLISHED, node-b: absent}, csiMode: SINGLE_NODE_WRITER}
  - delete-pod: {pod: web}
  - settle: {within: 10m}
    expect:
      volumes: {pv-1: {csi: {node-a: absent}}, pv-2: {csi: {node-a: absent}}}
  - create-pod: {name: web, claims: [data], nodeSelector: [{key: kubernetes.io/hostname, value: node-a}]}
  - settle: {within: 5m}
  - disconnect: {node: node-a}
  - advance: {by: 10s}
  - taint-out-of-service: {node: node-a}
  # The CSI state diagram has no such state: unpublished by the controller, but still published on
  # the node.
  - advance: {by: 30m}
    expect:
      volumes: {pv-2: {csi: {node-a: none}, damage: detached-while-mounted}}

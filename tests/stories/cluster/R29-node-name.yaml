title: nodeName bypasses the scheduler
model: cluster
because: waits-for-first-consumer
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
  pods:
    - {name: web, claims: [data], nodeName: node-a}
steps:
  - advance: {by: 24h}
    expect:
      pods: {web: {status: ContainerCreating, node: node-a, why: [claim-unbound, waits-for-first-consumer], recoversIn: never}}
      claims: {data: {phase: Pending, selectedNode: absent}}
    because: waits-for-first-consumer
  # A node selector achieves what nodeName was meant to.
  - create-pod: {name: web-2, claims: [data], nodeSelector: [{key: kubernetes.io/hostname, value: node-a}]}
  - advance: {by: 5m}
expect:
  claims: {data: {phase: Bound}}
  pods: {web: {status: Running}, web-2: {status: Running, node: node-a}}

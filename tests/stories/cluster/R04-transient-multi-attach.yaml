# The report says well under a minute, which holds if the container exits immediately. With late
# timing, the container uses its whole 30 s grace period and each call takes its full timeout.
title: A transient Multi-Attach error
model: cluster
because: attached-elsewhere
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
  pods:
    - {name: web-1, claims: [data], nodeSelector: [{key: kubernetes.io/hostname, value: node-a}]}
steps:
  - advance: {by: 5m}
    expect: {pods: {web-1: {status: Running, node: node-a}}}
  - delete-pod: {pod: web-1}
  - create-pod: {name: web-2, claims: [data], nodeSelector: [{key: kubernetes.io/hostname, value: node-b}]}
  - advance: {by: 100ms}
    expect:
      pods:
        web-2: {status: ContainerCreating, multiAttachEvents: 1, recoversIn: {to: 1m}}
    because: still-desired
  - advance: {by: 2m}
expect:
  pods: {web-2: {status: Running, multiAttachEvents: 1, runningSince: {from: 5m, to: 6m45s}}}
  volumes: {pv-1: {attached: [node-b], maxConcurrentWriters: 1, damage: none}}

title: A higher-priority pod preempts the pod that uses the PVC
model: cluster
because: single-pod-only
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOncePod]}
  pods:
    - {name: web-1, claims: [data]}
steps:
  - advance: {by: 5m}
  - create-pod: {name: web-2, claims: [data], priority: 100}
  - advance: {by: 100ms}
    expect: {pods: {web-1: {status: Terminating}, web-2: {status: Pending}}}
  - advance: {by: 3m}
expect:
  pods: {web-1: absent, web-2: {status: Running}}
  volumes: {pv-1: {maxConcurrentWriters: 1}}

title: The volume of a pod that never started is detached after six minutes
model: cluster
because: still-desired
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
    - {name: other, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
  pods:
    - {name: holder, claims: [other], nodeSelector: [{key: kubernetes.io/hostname, value: node-b}]}
steps:
  - advance: {by: 3m}
  # The pod gets one volume and waits for the other.
  - create-deployment: {name: app, claims: [data, other]}
  - advance: {by: 2m}
    expect:
      pods: {app-1: {status: ContainerCreating, node: node-a, blockedBy: still-desired}}
      volumes: {pv-2: {attached: [node-a]}}
  - power-off: {node: node-a}
  # No container was ever reported as running, so the deleted pod no longer needs its volumes.
  - advance: {by: 6m15s}
    expect:
      pods:
        app-1: {status: Terminating}
        app-2: {status: ContainerCreating, node: node-b, blockedBy: still-in-use, recoversIn: {from: 5m20s, to: 6m}}
    because: still-in-use
  - advance: {by: 6m45s}
expect:
  # Five minutes plus six: in this case the common belief is correct.
  pods: {app-1: {status: Terminating}, app-2: {status: Running, runningSince: {from: 16m43s, to: 17m45s}}}

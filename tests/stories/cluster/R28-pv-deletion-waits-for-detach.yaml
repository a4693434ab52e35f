title: A PV is not deleted while it is attached
model: cluster
because: still-attached
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
  pods:
    - {name: web-1, claims: [data]}
steps:
  - advance: {by: 5m}
    expect: {pods: {web-1: {status: Running, node: node-a}}}
  - power-off: {node: node-a}
  - advance: {by: 2m}
  - force-delete-pod: {pod: web-1}
  - delete-claim: {claim: data}
  - advance: {by: 5m}
    expect:
      claims: {data: absent}
      volumes: {pv-1: {phase: Released, deletionBlockedBy: still-attached, attached: [node-a]}}
    because: still-attached
  - advance: {by: 2m}
  # It is detached by now, but the provisioner's next retry can be up to 5 minutes away.
  - advance: {by: 5m}
expect:
  volumes: {pv-1: absent}

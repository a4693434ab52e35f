title: allowedTopologies with the wrong key
model: cluster
because: topology-not-allowed
given:
  drivers: [{name: block, topologyKey: driver-zone}]
  classes:
    - name: disk
      provisioner: block
      volumeBindingMode: WaitForFirstConsumer
      allowedTopologies: [{key: legacy-zone, value: zone-1}]
    - name: nowhere
      provisioner: block
      volumeBindingMode: WaitForFirstConsumer
      allowedTopologies: [{key: driver-zone, value: zone-9}]
    - name: right
      provisioner: block
      volumeBindingMode: WaitForFirstConsumer
      allowedTopologies: [{key: driver-zone, value: zone-1}]
  nodes:
    - {name: node-a, labels: [{key: legacy-zone, value: zone-1}, {key: driver-zone, value: zone-1}]}
    - {name: node-b, labels: [{key: legacy-zone, value: zone-2}, {key: driver-zone, value: zone-2}]}
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
    - {name: lost, storageClassName: nowhere, storage: 20Gi, accessModes: [ReadWriteOnce]}
    - {name: good, storageClassName: right, storage: 20Gi, accessModes: [ReadWriteOnce]}
  pods:
    - {name: web-1, claims: [data]}
    - {name: web-2, claims: [lost]}
    - {name: web-3, claims: [good]}
steps:
  - advance: {by: 30m}
expect:
  # The scheduler accepts the node, which also has the old label, but the provisioner rejects it.
  claims: {data: {phase: Pending, selectedNode: node-a, blockedBy: topology-not-allowed}}
  pods:
    web-1: {status: Pending, why: [volumes-pending, topology-not-allowed], recoversIn: never}
    web-2: {status: Pending, unschedulable: {no-volume-to-bind: 2}}
    web-3: {status: Running, node: node-a}

title: A clone is provisioned in the zone of its source
model: cluster
because: source-topology-mismatch
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}]
  nodes: [{name: node-a, zone: zone-a}, {name: node-b, zone: zone-b}]
  claims: [{name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}]
  pods: [{name: web, claims: [data], nodeSelector: [{key: topology.kubernetes.io/zone, value: zone-a}]}]
steps:
  - settle: {within: 5m}
  - create-claim: {name: copy, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce], dataSource: {claim: data}}
  - create-pod: {name: far, claims: [copy], nodeSelector: [{key: topology.kubernetes.io/zone, value: zone-b}]}
  - advance: {by: 5s}
    expect: {claims: {copy: {phase: Pending, blockedBy: source-topology-mismatch, code: RESOURCE_EXHAUSTED}}}
  - delete-pod: {pod: far}
  - create-pod: {name: near, claims: [copy], nodeSelector: [{key: topology.kubernetes.io/zone, value: zone-a}]}
  - advance: {by: 30m}
expect:
  claims: {copy: {phase: Bound, volume: pv-2}}
  pods: {near: {status: Running, node: node-a}}

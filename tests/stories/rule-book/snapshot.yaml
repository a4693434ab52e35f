title: A snapshot, restored in another zone
model: cluster
because: a snapshot does not contain later writes
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}]
  snapshotClasses: [{name: snap, driver: block, default: true}]
  nodes: [{name: node-a, zone: zone-a}, {name: node-b, zone: zone-b}]
  claims: [{name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}]
  pods: [{name: web, claims: [data], nodeSelector: [{key: topology.kubernetes.io/zone, value: zone-a}]}]
steps:
  - settle: {within: 5m}
  - write: {pod: web, claim: data, record: monday, sync: true}
  - create-snapshot: {name: snap-1, claim: data}
  - advance: {by: 10m}
    expect: {snapshots: {snap-1: {readyToUse: true, contents: [monday]}}}
  - write: {pod: web, claim: data, record: tuesday, sync: true}
  - create-claim: {name: restored, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce], dataSource: {snapshot: snap-1}}
  - create-pod: {name: web-b, claims: [restored], nodeSelector: [{key: topology.kubernetes.io/zone, value: zone-b}]}
  - advance: {by: 10m}
expect:
  pods: {web: {contents: {data: [monday, tuesday]}}, web-b: {node: node-b, contents: {restored: [monday]}}}
  volumes: {pv-2: {topology: [zone-b]}}

title: A snapshot, restored in another zone
model: cluster
because: a snapshot is not tied to the zone of its volume
given:
  drivers: [{name: block}, {name: zonal, restoresInSourceTopology: true}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
    - {name: other, provisioner: block, volumeBindingMode: WaitForFirstConsumer, reclaimPolicy: Retain}
    - {name: fixed, provisioner: zonal, volumeBindingMode: WaitForFirstConsumer}
  snapshotClasses:
    - {name: keep, driver: block, default: true}
    - {name: near, driver: zonal}
  nodes: [{name: node-a, zone: zone-1}, {name: node-b, zone: zone-2}]
  claims:
    - {name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}
    - {name: tied, storageClassName: fixed, storage: 10Gi, accessModes: [ReadWriteOnce]}
  pods: [{name: web, claims: [data, tied], nodeSelector: [{key: topology.kubernetes.io/zone, value: zone-1}]}]
steps:
  - settle: {within: 5m}
  - create-snapshot: {name: monday, claim: data}
    expect: {snapshots: {monday: {readyToUse: false, restoreSize: absent}}}
  - create-snapshot: {name: monday, claim: data}
    expect: {outcome: already-exists}
  - create-snapshot: {name: near, claim: tied, volumeSnapshotClassName: near}
  - advance: {by: 500ms}
    expect: {snapshots: {monday: {blockedBy: snapshot-in-progress, recoversIn: {from: 500ms, to: 9s500ms}}}}
  - advance: {by: 10m}
    expect:
      pods: {web: {status: Running}}
      snapshots: {monday: {readyToUse: true, restoreSize: 10Gi, volume: pv-1, blockedBy: absent}, near: {readyToUse: true}}
  - delete-pod: {pod: web}
  - delete-claim: {claim: data}
  - advance: {by: 10m}
    expect: {claims: {data: absent}, volumes: {pv-1: absent}, snapshots: {monday: {readyToUse: true}}}
  - create-claim: {name: again, storageClassName: other, storage: 10Gi, accessModes: [ReadWriteOnce], dataSource: {snapshot: monday}}
  - create-claim: {name: tied-again, storageClassName: fixed, storage: 10Gi, accessModes: [ReadWriteOnce], dataSource: {snapshot: near}}
  - create-pod: {name: web-b, claims: [again], nodeSelector: [{key: topology.kubernetes.io/zone, value: zone-2}]}
  - create-pod: {name: tied-b, claims: [tied-again], nodeSelector: [{key: topology.kubernetes.io/zone, value: zone-2}]}
  - advance: {by: 10m}
expect:
  pods: {web-b: {status: Running, node: node-b}, tied-b: {status: Pending}}
  claims: {again: {phase: Bound}, tied-again: {phase: Pending, blockedBy: source-topology-mismatch}}
  volumes: {pv-3: {topology: [zone-2]}}

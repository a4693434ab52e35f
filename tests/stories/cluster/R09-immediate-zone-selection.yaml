title: Immediate chooses zones from the PVC's name and ordinal
model: cluster
because: external-provisioner pkg/controller/topology.go
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a, zone: zone-1}, {name: node-b, zone: zone-2}]
  claims:
    - {name: data-db-0, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
    - {name: data-db-1, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
    - {name: data-db-2, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
steps:
  - advance: {by: 1m}
    expect: {claims: {data-db-0: {volume: pv-1}, data-db-1: {volume: pv-2}, data-db-2: {volume: pv-3}}}
  # Volumes with consecutive ordinals are in different zones, so no node can attach both.
  - create-pod: {name: both, claims: [data-db-0, data-db-1]}
  - create-pod: {name: same, claims: [data-db-0, data-db-2]}
  - advance: {by: 5m}
expect:
  pods:
    both: {status: Pending, unschedulable: {volume-node-affinity-conflict: 2}, recoversIn: never}
    same: {status: Running}

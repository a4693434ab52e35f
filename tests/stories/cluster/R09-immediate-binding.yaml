title: With Immediate, the pod cannot run in the volume's zone
model: cluster
because: volume-node-affinity-conflict
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a, zone: zone-1, capacity: 1}, {name: node-b, zone: zone-2}]
  volumes:
    # The zone is given explicitly as zone-1, so the story does not depend on the hash of a name.
    - name: pv-old
      driver: block
      storageClassName: disk
      storage: 20Gi
      accessModes: [ReadWriteOnce]
      nodeAffinity: [{key: topology.kubernetes.io/zone, value: zone-1}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
  pods:
    - {name: full, nodeSelector: [{key: kubernetes.io/hostname, value: node-a}]}
    - {name: web, claims: [data]}
steps:
  - advance: {by: 1h}
expect:
  claims: {data: {phase: Bound, volume: pv-old}}
  pods: {web: {status: Pending, unschedulable: {insufficient-resources: 1, volume-node-affinity-conflict: 1}, recoversIn: never}}

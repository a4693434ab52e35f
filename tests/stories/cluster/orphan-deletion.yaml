title: A workload can be deleted without its pods
model: cluster
because: --cascade=orphan
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a}]
  statefulSets:
    - name: web
      replicas: 3
      persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}
      volumeClaimTemplates: [{name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}]
steps:
  - advance: {by: 10m}
  - delete-workload: {workload: web, orphan: true}
  - delete-pod: {pod: web-2}
  - advance: {by: 10m}
expect:
  workloads: {web: absent}
  pods: {web-0: {status: Running}, web-1: {status: Running}, web-2: absent}
  claims: {data-web-0: {phase: Bound}, data-web-2: {phase: Bound}}

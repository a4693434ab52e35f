title: A StatefulSet misses the deletion of its PVC
model: cluster
because: claim-deletion-missed
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a}]
  statefulSets:
    - name: web
      replicas: 2
      persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
      volumeClaimTemplates: [{name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}]
steps:
  - advance: {by: 3m}
  - create-pod: {name: reader, claims: [data-web-1]}
  - advance: {by: 1m}
  - scale: {workload: web, replicas: 1}
  - advance: {by: 2m}
  - scale: {workload: web, replicas: 2}
  - advance: {by: 1m}
  - delete-pod: {pod: reader}
  - advance: {by: 5m}
    expect:
      claims: {data-web-1: absent}
      workloads: {web: {pods: 1, why: [claim-deletion-missed], recoversIn: never}}
  # Any change to one of its pods triggers a sync, and web-1 starts on a new volume.
  - delete-pod: {pod: web-0}
  - advance: {by: 5m}
expect:
  workloads: {web: {ready: 2, blockedBy: absent}}
  claims: {data-web-1: {phase: Bound, volume: pv-3}}

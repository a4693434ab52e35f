title: 'whenDeleted: Delete applies only when the StatefulSet is deleted'
model: cluster
because: report R42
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
  - scale: {workload: web, replicas: 2}
  - advance: {by: 10m}
    expect: {claims: {data-web-2: {phase: Bound}}}
  - delete-workload: {workload: web}
    expect:
      claims: {data-web-0: {phase: Terminating, blockedBy: termination-unconfirmed}, data-web-2: {phase: Terminating}}
  - advance: {by: 1ms}
    expect: {claims: {data-web-0: {phase: Terminating}, data-web-2: absent}}
  # A new StatefulSet with the same name waits for each old pod in turn.
  - create-stateful-set: {name: web, replicas: 1, volumeClaimTemplates: [{name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}]}
  - advance: {by: 1ms}
    expect: {workloads: {web: {pods: 0, why: [old-pod-remains, termination-unconfirmed]}}}
  - advance: {by: 10m}
expect:
  claims: {data-web-0: {phase: Bound, volume: pv-4}, data-web-1: absent, data-web-2: absent}
  volumes: {pv-1: absent, pv-2: absent, pv-3: absent}
  workloads: {web: {ready: 1}}

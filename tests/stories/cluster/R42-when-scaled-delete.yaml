title: 'With whenScaled: Delete, scaling up waits for the old PVC'
model: cluster
because: old-claim-remains
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a}]
  statefulSets:
    - name: web
      replicas: 3
      persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
      volumeClaimTemplates: [{name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}]
steps:
  - advance: {by: 10m}
    expect: {workloads: {web: {ready: 3}}, claims: {data-web-1: {volume: pv-2}}}
  # Another pod uses the PVC of web-1.
  - create-pod: {name: reader, claims: [data-web-1]}
  - advance: {by: 5m}
    expect: {pods: {reader: {status: Running}}}
  - scale: {workload: web, replicas: 1}
  - advance: {by: 10m}
    expect:
      pods: {web-1: absent, web-2: absent, reader: {status: Running}}
      claims:
        data-web-0: {phase: Bound}
        data-web-1: {phase: Terminating, volume: pv-2, blockedBy: claim-in-use}
        data-web-2: absent
      volumes: {pv-3: absent}
  - scale: {workload: web, replicas: 3}
  - advance: {by: 1h}
    expect:
      pods: {web-1: absent}
      workloads: {web: {pods: 1, why: [old-claim-remains, claim-in-use], recoversIn: never}}
  - delete-pod: {pod: reader}
  - advance: {by: 10m}
# The controller does not watch PVCs. `stateful-set-misses-claim-deletion` continues from here.
expect:
  workloads: {web: {pods: 1, why: [claim-deletion-missed], recoversIn: never}}
  claims: {data-web-1: absent, data-web-2: absent}

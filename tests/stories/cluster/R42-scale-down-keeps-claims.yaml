title: Scaling down keeps the PVCs
model: cluster
because: report R42
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a}]
  statefulSets:
    - name: web
      replicas: 3
      volumeClaimTemplates: [{name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}]
steps:
  - advance: {by: 10m}
    expect: {workloads: {web: {pods: 3, ready: 3}}}
  - scale: {workload: web, replicas: 1}
  - advance: {by: 10m}
    expect:
      pods: {web-1: absent, web-2: absent}
      claims: {data-web-1: {phase: Bound, volume: pv-2}, data-web-2: {phase: Bound, volume: pv-3}}
  - scale: {workload: web, replicas: 3}
  - advance: {by: 10m}
    expect:
      workloads: {web: {pods: 3, ready: 3}}
      claims: {data-web-1: {volume: pv-2}, data-web-2: {volume: pv-3}}
  - delete-workload: {workload: web}
    expect: {outcome: ok}
  - delete-workload: {workload: web}
    expect: {outcome: unknown-workload}
  - advance: {by: 10m}
expect:
  workloads: {web: absent}
  pods: {web-0: absent, web-1: absent, web-2: absent}
  claims: {data-web-0: {phase: Bound, volume: pv-1}, data-web-1: {phase: Bound}, data-web-2: {phase: Bound}}

title: A StatefulSet keeps its PVCs when it scales down
model: cluster
because: whenScaled defaults to Retain
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a}]
  statefulSets:
    - name: web
      replicas: 2
      volumeClaimTemplates: [{name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}]
steps:
  - advance: {by: 5m}
    expect: {workloads: {web: {ready: 2}}}
  - write: {pod: web-1, claim: data-web-1, record: kept, sync: true}
  - scale: {workload: web, replicas: 1}
  - advance: {by: 5m}
    expect: {pods: {web-1: absent}, claims: {data-web-1: {phase: Bound, volume: pv-2}}}
  - scale: {workload: web, replicas: 2}
  - advance: {by: 5m}
expect:
  pods: {web-1: {status: Running, contents: {data-web-1: [kept]}}}

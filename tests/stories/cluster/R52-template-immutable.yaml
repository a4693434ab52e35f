# Report R52, without recreating the StatefulSet.
title: volumeClaimTemplates is immutable, so each PVC is expanded separately
model: cluster
because: claim-template-immutable
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block, allowVolumeExpansion: true}]
  nodes: [{name: node-a}]
  statefulSets:
    - {name: web, replicas: 2, volumeClaimTemplates: [{name: data, storageClassName: disk, storage: 8Gi, accessModes: [ReadWriteOnce]}]}
steps:
  - settle: {within: 10m}
  - resize-template: {workload: nothing, storage: 16Gi}
    expect: {outcome: unknown-workload}
  - resize-template: {workload: web, storage: 16Gi}
    expect: {outcome: claim-template-immutable}
    because: claim-template-immutable
  - resize-template: {workload: web, storage: 8Gi}
    expect: {outcome: ok}
  - resize-claim: {claim: data-web-0, storage: 16Gi}
  - resize-claim: {claim: data-web-1, storage: 16Gi}
  - advance: {by: 5m}
    expect: {claims: {data-web-0: {capacity: 16Gi}, data-web-1: {capacity: 16Gi}}}
  - scale: {workload: web, replicas: 3}
  - advance: {by: 5m}
expect:
  workloads: {web: {ready: 3}}
  claims: {data-web-2: {capacity: 8Gi}}

# Report R52.
title: A StatefulSet is recreated while its pods keep running
model: cluster
because: volumeClaimTemplates can only be changed by recreating the StatefulSet
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block, allowVolumeExpansion: true}]
  nodes: [{name: node-a}]
  statefulSets:
    - {name: web, replicas: 2, volumeClaimTemplates: [{name: data, storageClassName: disk, storage: 8Gi, accessModes: [ReadWriteOnce]}]}
steps:
  - settle: {within: 10m}
  - write: {pod: web-0, claim: data-web-0, record: old, sync: true}
  - resize-template: {workload: web, storage: 16Gi}
    expect: {outcome: claim-template-immutable}
  - resize-claim: {claim: data-web-0, storage: 16Gi}
  - resize-claim: {claim: data-web-1, storage: 16Gi}
  - advance: {by: 5m}
  - delete-workload: {workload: web, orphan: true}
  - advance: {by: 5m}
    expect: {pods: {web-0: {status: Running}, web-1: {status: Running}}}
  - create-stateful-set: {name: web, replicas: 3, volumeClaimTemplates: [{name: data, storageClassName: disk, storage: 16Gi, accessModes: [ReadWriteOnce]}]}
  - advance: {by: 5m}
expect:
  workloads: {web: {pods: 3, ready: 3}}
  pods: {web-0: {contents: {data-web-0: [old]}}}
  claims: {data-web-0: {capacity: 16Gi}, data-web-1: {capacity: 16Gi}, data-web-2: {capacity: 16Gi}}

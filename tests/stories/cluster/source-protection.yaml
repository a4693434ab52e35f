title: A source that is being cloned is not deleted
model: cluster
because: claim-is-source
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a}]
  claims:
    - {name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}
steps:
  - settle: {within: 5m}
  - create-claim: {name: copy, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce], dataSource: {claim: data}}
  - advance: {by: 500ms}
  - delete-claim: {claim: data}
  - advance: {by: 100ms}
    expect: {claims: {data: {phase: Terminating, blockedBy: claim-is-source}}}
  - advance: {by: 10m}
expect:
  claims: {data: absent}
  volumes: {pv-1: absent}

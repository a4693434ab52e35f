title: A PV is deleted and recreated for the same disk
model: cluster
because: persistentVolumeReclaimPolicy
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a}]
  claims:
    - {name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}
  pods:
    - {name: web, claims: [data]}
steps:
  - advance: {by: 5m}
  - write: {pod: web, claim: data, record: apple, sync: true}
  - delete-pod: {pod: web}
  - advance: {by: 5m}
  - delete-volume: {volume: pv-1}
  # With Delete, the disk would be deleted with the PV.
  - set-reclaim-policy: {volume: pv-1, reclaimPolicy: Retain}
    expect: {outcome: ok, volumes: {pv-1: {phase: Bound, terminating: true}}}
  - delete-claim: {claim: data}
  - advance: {by: 1m}
    expect: {claims: {data: absent}, volumes: {pv-1: absent}}
  - create-volume: {name: pv-1, driver: block, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce], claimRef: {name: data}}
  - create-claim: {name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}
  - create-pod: {name: next, claims: [data]}
  - advance: {by: 5m}
expect:
  claims: {data: {phase: Bound, volume: pv-1}}
  pods: {next: {status: Running, contents: {data: [apple]}}}

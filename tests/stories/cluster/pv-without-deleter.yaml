title: A PV without a deleter becomes Failed
model: cluster
because: no-deleter
given:
  drivers: [{name: host, kind: local, hasProvisioner: false}]
  nodes: [{name: node-a}]
  volumes:
    - name: pv-host
      driver: host
      storage: 10Gi
      accessModes: [ReadWriteOnce]
      reclaimPolicy: Delete
      nodeAffinity: [{key: kubernetes.io/hostname, value: node-a}]
  claims:
    - {name: data, storage: 10Gi, accessModes: [ReadWriteOnce]}
steps:
  - advance: {by: 1s}
  - delete-claim: {claim: data}
  - advance: {by: 1h}
    expect: {volumes: {pv-host: {phase: Failed, deletionBlockedBy: no-deleter, claim: data}}}
  - set-reclaim-policy: {volume: pv-host, reclaimPolicy: Retain}
  - delete-volume: {volume: pv-host}
  - advance: {by: 1s}
    expect: {volumes: {pv-host: absent}}
  # The disk still exists, so the PV is recreated.
  - create-volume: {name: pv-host, driver: host, storage: 10Gi, accessModes: [ReadWriteOnce], reclaimPolicy: Retain}
  - create-volume: {name: pv-host, driver: host, storage: 10Gi, accessModes: [ReadWriteOnce]}
    expect: {outcome: already-exists}
  - create-claim: {name: again, storage: 10Gi, accessModes: [ReadWriteOnce], volumeName: pv-host}
  - advance: {by: 20s}
    expect: {claims: {again: {phase: Bound, volume: pv-host}}}
  - delete-claim: {claim: again}
  - advance: {by: 1s}
    expect: {volumes: {pv-host: {phase: Released}}}
  - delete-volume: {volume: pv-host}
  - create-claim: {name: late, storage: 10Gi, accessModes: [ReadWriteOnce], volumeName: pv-host}
  - advance: {by: 1s}
expect:
  volumes: {pv-host: absent}
  claims: {late: {phase: Pending, blockedBy: volume-lost}}

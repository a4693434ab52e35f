title: Reasons why a pod is unschedulable
model: cluster
because: FailedScheduling
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a, zone: zone-a}, {name: node-b, zone: zone-b}]
  volumes:
    - name: pv-zoned
      driver: block
      storage: 1Gi
      accessModes: [ReadWriteOnce]
      labels: [{key: topology.kubernetes.io/zone, value: zone-c}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
    - {name: zoned, storage: 1Gi, accessModes: [ReadWriteOnce]}
  pods:
    - {name: user, claims: [data]}
    - {name: zoned, claims: [zoned]}
    - {name: missing, claims: [nothing]}
  deployments:
    - {name: apart, replicas: 3, onePerNode: true}
steps:
  - advance: {by: 5m}
    expect:
      pods:
        missing: {status: Pending, unschedulable: {claim-missing: 2}, recoversIn: never}
        zoned: {status: Pending, unschedulable: {volume-zone-conflict: 2}}
        apart-3: {status: Pending, unschedulable: {pod-anti-affinity: 2}}
  - delete-claim: {claim: data}
  - create-pod: {name: late, claims: [data]}
  - advance: {by: 5m}
    expect:
      claims: {data: {phase: Terminating, blockedBy: claim-in-use, recoversIn: never}}
      pods: {late: {status: Pending, unschedulable: {claim-terminating: 2}}, user: {status: Running}}
    because: claim-terminating
  - delete-pod: {pod: user}
  - advance: {by: 2m}
expect:
  claims: {data: absent}
  volumes: {pv-1: absent}
  pods: {late: {status: Pending, unschedulable: {claim-missing: 2}}}

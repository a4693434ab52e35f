# Without quorum there are no taints, evictions or detaches. When quorum returns, the restarted
# controller gives each node a full grace period.
title: No pods are evicted while etcd rejects writes
model: cluster
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
  deployments:
    - {name: app, claims: [data]}
    - {name: web}
steps:
  - advance: {by: 5m}
    expect: {writes: true, pods: {app-1: {node: node-a}, web-1: {node: node-b}}}
  - start-api-outage: {}
    expect: {outcome: ok, writes: false}
  - power-off: {node: node-a}
  - scale: {workload: web, replicas: 2}
    expect: {outcome: api-not-writable}
    because: api-not-writable
  # An hour later the API server still reports the last known state, and node-b keeps serving.
  - advance: {by: 1h}
    expect:
      nodes: {node-a: {ready: true, unreachable: false, processes: []}, node-b: {ready: true, processes: [web-1]}}
      pods: {app-1: {status: Running, processRunning: false, blockedBy: api-not-writable, recoversIn: never}}
  - start-api-outage: {}
    expect: {outcome: ok}
  - end-api-outage: {}
  - end-api-outage: {}
  - advance: {by: 39s}
    expect: {nodes: {node-a: {ready: true}, node-b: {ready: true}}}
  - advance: {by: 39s}
    expect: {nodes: {node-a: {ready: false}, node-b: {ready: true}}}
  - advance: {by: 5m}
    expect: {pods: {app-1: {status: Terminating}, web-1: {status: Running}}}

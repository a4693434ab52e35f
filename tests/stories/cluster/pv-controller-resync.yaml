title: A PV that is created later is bound within 15 seconds
model: cluster
because: no-class
given:
  drivers: [{name: block}]
  nodes: [{name: node-a}]
  claims: [{name: data, storage: 10Gi, accessModes: [ReadWriteOnce]}]
steps:
  - advance: {by: 1m}
    expect: {claims: {data: {phase: Pending, blockedBy: no-class}}}
  - create-volume: {name: by-hand, driver: block, storage: 10Gi, accessModes: [ReadWriteOnce]}
  - advance: {by: 15s}
expect: {claims: {data: {phase: Bound, volume: by-hand}}}

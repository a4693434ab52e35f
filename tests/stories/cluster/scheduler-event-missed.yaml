title: A schedulable pod waits five more minutes after a missed event
model: cluster
because: scheduler-event-missed
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOncePod]}
  pods: [{name: first, claims: [data]}]
steps:
  - advance: {by: 5m}
  - create-pod: {name: second, claims: [data]}
  - advance: {by: 1m}
    expect: {pods: {second: {status: Pending, blockedBy: still-desired}}}
  - delete-pod: {pod: first}
  # A scheduling attempt that is in progress when the event arrives misses it.
  - drop-scheduler-event: {pod: second}
  - advance: {by: 4m}
    expect: {pods: {first: absent, second: {status: Pending, blockedBy: scheduler-event-missed}}}
  - advance: {by: 3m}
expect: {pods: {second: {status: Running, node: node-a}}}

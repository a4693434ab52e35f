# With client-go leader election, the leader has 10 s to renew its lease, so it survives an etcd
# election.
title: Controller timers survive a write outage of up to ten seconds
model: cluster
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a}, {name: node-b}]
  deployments: [{name: web}]
steps:
  - advance: {by: 5m}
  - power-off: {node: node-a}
  - advance: {by: 5m}
    expect: {pods: {web-1: {status: Running, ready: false, blockedBy: taint-tolerated}}}
  - start-api-outage: {}
  - advance: {by: 8s}
  - end-api-outage: {}
  - advance: {by: 55s}
    expect: {pods: {web-1: {status: Terminating}, web-2: {node: node-b}}}

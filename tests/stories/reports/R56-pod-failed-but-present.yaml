# Report R56: a pod that was evicted under node pressure stays Failed and is not replaced.
title: A failed pod is not replaced
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: sb, replicas: 1}
steps:
  - create-claim: {name: claim-1}
  - settle: {}
  - evict: {pod: sb-1}
  - settle: {}
    expect: {pods: {sb-1: {failed: true, containers: stopped, timesCreated: 1}}}
  - suspend: {sandbox: sb-1}
  - settle: {}
    expect: {pods: {sb-1: absent}, sandboxes: {sb-1: {operatingMode: Suspended}}}
  - delete-sandbox: {sandbox: sb-1}
expect:
  sandboxes: {sb-1: absent}
because: kubernetes-sigs/agent-sandbox#729

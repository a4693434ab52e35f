# Report R55: the pod is deleted externally. The controller recreates it with the same name.
title: An externally deleted pod is recreated with the same name
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: sb, replicas: 1}
steps:
  - create-claim: {name: claim-1}
  - settle: {}
  - drain: {node: node-a}
    expect: {pods: {sb-1: {node: node-a, terminating: true}}}
  - settle: {}
expect:
  claims: {claim-1: {phase: Assigned, sandbox: sb-1}}
  pods: {sb-1: {timesCreated: 2, node: node-b, containers: running, terminating: false}}
because: kubernetes-sigs/agent-sandbox#611, #275, PR 521

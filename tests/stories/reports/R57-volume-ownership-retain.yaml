# Report R57: delete-and-recreate as a repair lost the workspace, because the sandbox owned it.
title: With Retain, the volume and its data survive deletion of the sandbox
model: sandbox
given:
  nodes: [{name: node-a}]
  pool: {name: sb, replicas: 1}
  template: {volumeClaimTemplate: Retain}
steps:
  - create-claim: {name: claim-1}
  - create-volume: {name: by-hand}
  - settle: {}
  - select-volume: {claim: claim-1, volume: by-hand}
  - delete-sandbox: {sandbox: sb-1}
  - settle: {}
expect:
  volumes: {data-sb-1: {phase: Released}, by-hand: {phase: Bound}}
because: kubernetes-sigs/agent-sandbox PR 1001 and 36

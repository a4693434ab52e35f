# Report R57: delete-and-recreate as a repair lost the workspace, because the sandbox owned it.
title: Deleting a sandbox deletes the volume that it owns, but no other
model: sandbox
given:
  nodes: [{name: node-a}]
  pool: {name: sb, replicas: 1}
  template: {volumeClaimTemplate: Delete}
steps:
  - create-claim: {name: claim-1}
  - create-volume: {name: by-hand}
  - settle: {}
  - select-volume: {claim: claim-1, volume: by-hand}
  - suspend: {sandbox: sb-1}
  - settle: {}
    expect: {pods: {sb-1: absent}, volumes: {data-sb-1: {phase: Bound}}}
  - delete-sandbox: {sandbox: sb-1}
  - settle: {}
expect:
  volumes: {data-sb-1: absent, by-hand: {phase: Bound}}
because: kubernetes-sigs/agent-sandbox PR 1001 and 36

# Report R59: the sandbox was looked up under the claim's name and leaked, because it had been
# adopted from a pool.
title: With Delete, the expired claim is deleted too
model: sandbox
given:
  nodes: [{name: node-a}]
  pool: {name: sb, replicas: 1}
  bypassedGuards: [claim-finalizer]
steps:
  - create-claim: {name: claim-1, shutdownPolicy: Delete, finalizer: false}
  - settle: {}
    expect: {claims: {claim-1: {sandbox: sb-1}}}
  - expire-claim: {claim: claim-1}
  - settle: {}
expect:
  claims: {claim-1: absent}
  sandboxes: {sb-1: absent}
  pods: {sb-1: absent}
because: kubernetes-sigs/agent-sandbox#587, PR 645, #1306

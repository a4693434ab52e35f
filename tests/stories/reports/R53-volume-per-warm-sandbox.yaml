# Report R53: a template with volumeClaimTemplates gives every warm sandbox a disk, claimed or not.
title: Every warm sandbox owns a volume, even if it is unclaimed
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 3}
  template: {volumeClaimTemplate: Delete}
steps:
  - create-claim: {name: claim-1}
    expect:
      volumes: {data-warm-1: {phase: Bound, sandbox: warm-1}, data-warm-2: {sandbox: warm-2}, data-warm-3: {sandbox: warm-3}}
  - settle: {}
expect:
  claims: {claim-1: {sandbox: warm-1}}
  sandboxes: {warm-1: {claim: claim-1, launchType: warm}}
  pods: {warm-1: {timesCreated: 1, containers: running}}
  volumes: {data-warm-1: {phase: Bound, sandbox: warm-1}, data-warm-4: {phase: Bound, sandbox: warm-4}}
  members: 3
because: kubernetes-sigs/agent-sandbox#225, #453, PR 240

title: 'Two claims race for the last warm sandbox: one adopts it and the other gets a cold start'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 1}
steps:
  - create-claim: {name: session-1}
  - create-claim: {name: session-2}
  - pick-sandbox: {claim: session-1}
  - pick-sandbox: {claim: session-2}
  - adopt-sandbox: {claim: session-2}
    expect: {sandboxes: {warm-1: {claim: session-2, launchType: warm}}, events: [sandbox-adopted]}
  - adopt-sandbox: {claim: session-1}
    expect: {outcome: ok, claims: {session-1: {phase: Claiming, sandbox: absent}}, events: [adoption-conflict]}
  - pick-sandbox: {claim: session-1}
    expect: {events: [cold-started]}
expect:
  claims: {session-1: {sandbox: session-1}, session-2: {sandbox: warm-1}}
  sandboxes: {session-1: {claim: session-1, launchType: cold}, warm-1: {claim: session-2}}
because: agent-sandbox, optimistic locks

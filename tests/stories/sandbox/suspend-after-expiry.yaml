title: An expired sandbox stays expired when it is suspended
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
steps:
  - create-claim: {name: session-1}
  - settle: {}
  - expire-sandbox: {sandbox: warm-1}
  - suspend: {sandbox: warm-1}
    expect:
      events: [nothing-to-do]
      sandboxes: {warm-1: {operatingMode: Expired}}

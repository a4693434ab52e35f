title: With an empty pool, the claim gets a cold start and then proceeds normally
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 0}
steps:
  - create-claim: {name: session-1}
  - create-volume: {name: data}
  - select-volume: {claim: session-1, volume: data}
  - pick-sandbox: {claim: session-1}
    expect: {outcome: ok, sandboxes: {session-1: {launchType: cold}}}
  - settle: {}
  - add-finalizer: {pod: session-1}
  - bind-mount: {pod: session-1, volume: data}
  - signal-ready: {pod: session-1}
  - settle: {}
expect:
  sandboxes: {session-1: {claim: session-1, launchType: cold}}
  pods: {session-1: {workingVolume: data}}
  members: 0
  harms: []
because: agent-sandbox sandboxclaim_controller.go

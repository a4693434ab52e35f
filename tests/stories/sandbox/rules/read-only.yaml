title: The agent cannot write to a read-only mount
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
steps:
  - create-claim: {name: session-1}
  - create-volume: {name: data}
  - select-volume: {claim: session-1, volume: data}
  - settle: {}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: data, mode: ro}
  - signal-ready: {pod: warm-1}
  - settle: {}
  - write: {pod: warm-1}
    expect: {outcome: read-only}

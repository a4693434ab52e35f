title: Commands on objects that are missing, or that already exist
model: sandbox
given:
  nodes: []
  pool: {name: warm, replicas: 2}
steps:
  - remove-finalizers: {claim: nobody}
    expect: {outcome: unknown-claim}
  - suspend: {sandbox: nobody}
    expect: {outcome: unknown-sandbox}
  - add-finalizer: {pod: nobody}
    expect: {outcome: unknown-pod}
  - power-off: {node: node-a}
    expect: {outcome: unknown-node}
  # Without nodes, the pod is never scheduled.
  - signal-ready: {pod: warm-1}
    expect: {outcome: pod-not-scheduled}
  - create-claim: {name: session-1}
  - create-claim: {name: session-1}
    expect: {outcome: claim-exists}
  - select-volume: {claim: session-1, volume: data}
    expect: {outcome: unknown-volume}
  - create-volume: {name: data}
  - create-volume: {name: data}
    expect: {outcome: volume-exists}

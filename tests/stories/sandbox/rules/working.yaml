title: What is rejected while the agent works on its volume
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
  - bind-mount: {pod: warm-1, volume: data}
  - signal-ready: {pod: warm-1}
  - settle: {}

  - unmount-inside: {pod: warm-1}
    expect: {outcome: permission-denied}
  - unmount: {pod: warm-1, lazy: true}
    expect: {outcome: stop-writers-first}
  - bypass-guard: {guard: stop-writers-first}
  - unmount: {pod: warm-1}
    expect: {outcome: busy}
  - bypass-guard: {guard: volume-in-use}
  - delete-volume: {volume: data}
  - write: {pod: warm-1}
    expect: {outcome: stale-handle}

title: What is rejected while the volume is mounted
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
    expect: {outcome: ok}

  - bind-mount: {pod: warm-1, volume: data}
    expect: {outcome: already-mounted}
  - signal-ready: {pod: warm-1, location: volume}
    expect: {outcome: ready-on-volume}
  - remove-finalizers: {claim: session-1}
    expect: {outcome: finalizer-before-unmount}
  - drain: {node: node-a}
    expect: {outcome: unmount-first}
  - delete-volume: {volume: data}
    expect: {outcome: volume-in-use}

  - create-claim: {name: session-2}
  - select-volume: {claim: session-2, volume: data}
  - settle: {}
  - add-finalizer: {pod: warm-2}
  - bind-mount: {pod: warm-2, volume: data}
    expect: {outcome: volume-has-live-writer}

  - power-off: {node: node-a}
  - remove-finalizers: {claim: session-1}
    expect: {outcome: node-not-fenced}

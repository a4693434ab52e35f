title: A sandbox is suspended only after the unmount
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
  - write: {pod: warm-1}

  - suspend: {sandbox: warm-1}
    expect: {outcome: unmount-first}
  - stop-agent: {pod: warm-1}
  - unmount: {pod: warm-1}
  - suspend: {sandbox: warm-1}
    expect: {outcome: ok}
  # The finalizer keeps the Pod object from being removed.
  - settle: {}
    expect: {pods: {warm-1: {terminating: true}}}
  - remove-pod-finalizer: {pod: warm-1}
  - settle: {}
    expect: {pods: {warm-1: absent}}

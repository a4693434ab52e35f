title: Without its daemon, a session cannot end but loses no data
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

  - stop-daemon: {node: node-a}
  - delete-claim: {claim: session-1}
  - stop-agent: {pod: warm-1}
  - unmount: {pod: warm-1}
    expect: {outcome: no-daemon-on-node}
    because: no-daemon-on-node
  - remove-finalizers: {claim: session-1}
    expect: {outcome: finalizer-before-unmount}
  - settle: {}
    expect:
      claims: {session-1: {phase: Terminating, finalizer: true}}
      pods: {warm-1: {containers: running, mounts: [data], terminating: false}}
  - start-daemon: {node: node-a}
  - unmount: {pod: warm-1}
  - remove-finalizers: {claim: session-1}
  - settle: {}
expect:
  claims: {session-1: absent}
  pods: {warm-1: absent}
  volumes: {data: {writtenBy: [warm-1], wiped: none}}
  harms: []
because: no-daemon-on-node

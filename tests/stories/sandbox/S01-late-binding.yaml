title: A volume is mounted into a running sandbox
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

  - settle: {}
    expect: {pods: {warm-1: {visibleVolume: data}}}
expect:
  claims: {session-1: {phase: Assigned, sandbox: warm-1, volume: data, finalizer: true}}
  sandboxes: {warm-1: {claim: session-1, launchType: warm, operatingMode: Running}}
  pods: {warm-1: {node: node-a, mounts: [data], visibleVolume: data, agent: working, workingVolume: data, ready: true}}
  volumes: {data: {phase: Bound, writtenBy: [warm-1], writers: [warm-1], ready: false, filesOwner: agent}}
  members: 2
  harms: []
because: the late-binding guide, steps 1 to 6

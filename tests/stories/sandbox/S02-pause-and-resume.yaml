title: A session pauses and resumes with its files in another pod on another node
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

  - delete-claim: {claim: session-1}
  - stop-agent: {pod: warm-1}
  - unmount: {pod: warm-1}
  - remove-finalizers: {claim: session-1}
  - settle: {}

  - create-claim: {name: session-2}
  - select-volume: {claim: session-2, volume: data}
  - settle: {}
  - add-finalizer: {pod: warm-2}
  - bind-mount: {pod: warm-2, volume: data}
  - signal-ready: {pod: warm-2}
  - settle: {}
  - write: {pod: warm-2}
expect:
  claims: {session-1: absent, session-2: {phase: Assigned, sandbox: warm-2}}
  pods: {warm-1: absent, warm-2: {node: node-b, workingVolume: data}}
  volumes: {data: {writtenBy: [warm-1, warm-2], writers: [warm-2], wiped: none}}
  members: 2
  harms: []
because: the late-binding guide, resuming a session

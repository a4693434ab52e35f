title: A partitioned node keeps writing, so without fencing there are two writers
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

  - disconnect: {node: node-a}
  - bypass-guard: {guard: node-not-fenced}
  - delete-claim: {claim: session-1}
  - remove-finalizers: {claim: session-1}
  - delete-pod: {pod: warm-1, force: true}

  - create-claim: {name: session-2}
  - select-volume: {claim: session-2, volume: data}
  - settle: {}
  - add-finalizer: {pod: warm-2}
  - bind-mount: {pod: warm-2, volume: data}
  - signal-ready: {pod: warm-2}
  - settle: {}
  - write: {pod: warm-2}

  - write: {pod: warm-1}
expect:
  claims: {session-1: absent}
  volumes: {data: {writers: [warm-1, warm-2], writtenBy: [warm-1, warm-2]}}
  harms: [concurrent-writers]
because: node-not-fenced

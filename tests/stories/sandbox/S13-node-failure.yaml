title: After a node failure, the node is fenced and the session resumes elsewhere without an unmount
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

  - power-off: {node: node-a}
  - delete-claim: {claim: session-1}
  - unmount: {pod: warm-1}
    expect: {outcome: node-unreachable}
  - remove-finalizers: {claim: session-1}
    expect: {outcome: node-not-fenced}
    because: node-not-fenced
  - create-claim: {name: session-2}
  - select-volume: {claim: session-2, volume: data}
  - settle: {}
  - add-finalizer: {pod: warm-2}
  - bind-mount: {pod: warm-2, volume: data}
    expect: {outcome: volume-has-live-writer}
  - fence: {node: node-a}
    expect: {pods: {warm-1: {terminating: true, finalizer: true, containers: stopped, mounts: []}}}
  - remove-finalizers: {claim: session-1}
  - bind-mount: {pod: warm-2, volume: data}
  - signal-ready: {pod: warm-2}
  - settle: {}
  - write: {pod: warm-2}
expect:
  claims: {session-1: absent}
  pods: {warm-1: absent, warm-2: {workingVolume: data}}
  volumes: {data: {writtenBy: [warm-1, warm-2], writers: [warm-2], wiped: none}}
  sandboxes: {warm-2: {claim: session-2}}
  harms: []
because: kubernetes, Node Shutdowns

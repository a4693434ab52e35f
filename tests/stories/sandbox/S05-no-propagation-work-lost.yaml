title: Without mount propagation, an agent writes to its own directory and its work is lost
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  template: {mountPropagation: None}
  bypassedGuards: [incompatible-template, mount-point-outside]
steps:
  - create-claim: {name: session-1}
  - create-volume: {name: data}
  - select-volume: {claim: session-1, volume: data}
  - settle: {}
  - add-finalizer: {pod: warm-1}
  - tamper: {pod: warm-1, action: own-directory}
  - bind-mount: {pod: warm-1, volume: data}
  - signal-ready: {pod: warm-1}
  - settle: {}
  - write: {pod: warm-1}
    expect: {outcome: ok, pods: {warm-1: {hasLocalData: true}}}
  - delete-claim: {claim: session-1}
  - stop-agent: {pod: warm-1}
  - unmount: {pod: warm-1}
  - remove-finalizers: {claim: session-1}
  - settle: {}
expect:
  pods: {warm-1: absent}
  volumes: {data: {writtenBy: [], wiped: none}}
  harms: [work-lost]
because: incompatible-template

title: Without mount propagation, the mount is visible on the node but not in the sandbox
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  template: {mountPropagation: None}
steps:
  - create-claim: {name: session-1}
  - create-volume: {name: data}
  - select-volume: {claim: session-1, volume: data}
  - settle: {}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: data}
    expect: {outcome: incompatible-template}
    because: incompatible-template
  - bypass-guard: {guard: incompatible-template}
  - bind-mount: {pod: warm-1, volume: data}
  - signal-ready: {pod: warm-1}
  - settle: {}
  - write: {pod: warm-1}
    expect: {outcome: permission-denied}
  - settle: {}
    expect: {pods: {warm-1: {visibleVolume: absent}}}
expect:
  pods: {warm-1: {mounts: [data], visibleVolume: absent, ready: true, agent: working, workingVolume: absent}}
  volumes: {data: {writtenBy: []}}
  harms: [working-outside-volume]
because: incompatible-template

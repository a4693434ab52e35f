title: 'Bypassing incompatible-template: without propagation, the agent writes outside its volume'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  template: {mountPropagation: None}
  bypassedGuards: [incompatible-template]
steps:
  - create-volume: {name: data, files: 3}
  - settle: {}
  - create-claim: {name: session-1}
  - select-volume: {claim: session-1, volume: data}
  - pick-sandbox: {claim: session-1}
  - adopt-sandbox: {claim: session-1}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: data}
  - signal-ready: {pod: warm-1}
  - wake-agent: {pod: warm-1}
expect:
  pods: {warm-1: {mounts: [data], workingVolume: absent}}
  harms: [working-outside-volume]
because: incompatible-template

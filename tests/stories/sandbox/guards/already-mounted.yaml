title: 'Bypassing already-mounted: a second bind mount is stacked on the first'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  storage: {mount: bind}
  bypassedGuards: [already-mounted]
steps:
  - create-volume: {name: data, files: 3}
  - settle: {}
  - create-claim: {name: session-1}
  - select-volume: {claim: session-1, volume: data}
  - pick-sandbox: {claim: session-1}
  - adopt-sandbox: {claim: session-1}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: data}
  - bind-mount: {pod: warm-1, volume: data}
expect:
  pods: {warm-1: {mounts: [data, data]}}
  harms: [stacked-mounts]
because: already-mounted

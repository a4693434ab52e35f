title: 'Bypassing volume-has-live-writer: two pods write to one volume'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  bypassedGuards: [volume-has-live-writer]
steps:
  - create-volume: {name: data, files: 3}
  - settle: {}
  - create-claim: {name: session-1}
  - select-volume: {claim: session-1, volume: data}
  - create-claim: {name: session-2}
  - select-volume: {claim: session-2, volume: data}
  - pick-sandbox: {claim: session-2}
  - adopt-sandbox: {claim: session-2}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: data}
  - pick-sandbox: {claim: session-1}
  - adopt-sandbox: {claim: session-1}
  - add-finalizer: {pod: warm-2}
  - bind-mount: {pod: warm-2, volume: data}
expect:
  volumes: {data: {writers: [warm-1, warm-2]}}
  harms: [concurrent-writers]
because: volume-has-live-writer

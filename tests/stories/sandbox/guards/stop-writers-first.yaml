title: 'Bypassing stop-writers-first: a lazy unmount leaves a writer that no mount table shows'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  bypassedGuards: [stop-writers-first]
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
  - unmount: {pod: warm-1, lazy: true}
  - delete-sandbox: {sandbox: warm-1}
  - pick-sandbox: {claim: session-1}
  - adopt-sandbox: {claim: session-1}
  - add-finalizer: {pod: warm-2}
  - bind-mount: {pod: warm-2, volume: data}
expect:
  volumes: {data: {writers: [warm-1, warm-2]}}
  harms: [concurrent-writers]
because: stop-writers-first

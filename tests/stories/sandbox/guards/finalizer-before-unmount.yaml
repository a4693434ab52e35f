title: 'Bypassing finalizer-before-unmount: the cleanup deletes the files'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  bypassedGuards: [finalizer-before-unmount]
steps:
  - create-volume: {name: data, files: 3}
  - settle: {}
  - create-claim: {name: session-1}
  - select-volume: {claim: session-1, volume: data}
  - pick-sandbox: {claim: session-1}
  - adopt-sandbox: {claim: session-1}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: data}
  - delete-claim: {claim: session-1}
  - remove-finalizers: {claim: session-1}
  - collect-sandbox: {sandbox: warm-1}
  - stop-containers: {pod: warm-1}
  - begin-empty-dir-removal: {pod: warm-1}
  - finish-empty-dir-removal: {pod: warm-1}
expect:
  volumes: {data: {files: 0, wiped: all}}
  harms: [files-wiped, empty-dir-stuck]
because: finalizer-before-unmount

title: 'Bypassing unmount-first: draining a node deletes the files of its bound volumes'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  bypassedGuards: [unmount-first]
steps:
  - create-volume: {name: data, files: 3}
  - settle: {}
  - create-claim: {name: session-1}
  - select-volume: {claim: session-1, volume: data}
  - pick-sandbox: {claim: session-1}
  - adopt-sandbox: {claim: session-1}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: data}
  - drain: {node: node-a}
  - stop-containers: {pod: warm-1}
  - begin-empty-dir-removal: {pod: warm-1}
  - finish-empty-dir-removal: {pod: warm-1}
expect:
  volumes: {data: {files: 0, wiped: all}}
  harms: [files-wiped, empty-dir-stuck]
because: unmount-first

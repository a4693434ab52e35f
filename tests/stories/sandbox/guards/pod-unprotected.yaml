title: 'Bypassing pod-unprotected: a volume bound into a terminating pod is wiped with it'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  bypassedGuards: [pod-unprotected]
steps:
  - create-volume: {name: data, files: 3}
  - settle: {}
  - create-claim: {name: session-1}
  - select-volume: {claim: session-1, volume: data}
  - pick-sandbox: {claim: session-1}
  - adopt-sandbox: {claim: session-1}
  - drain: {node: node-a}
  - bind-mount: {pod: warm-1, volume: data}
  - stop-containers: {pod: warm-1}
  - begin-empty-dir-removal: {pod: warm-1}
  - finish-empty-dir-removal: {pod: warm-1}
expect:
  volumes: {data: {files: 0, wiped: all}}
  harms: [files-wiped, empty-dir-stuck]
because: pod-unprotected

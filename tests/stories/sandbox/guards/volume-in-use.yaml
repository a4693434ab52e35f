title: 'Bypassing volume-in-use: Kubernetes does not protect a volume that no pod references'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  bypassedGuards: [volume-in-use]
steps:
  - create-volume: {name: data, files: 3}
  - settle: {}
  - create-claim: {name: session-1}
  - select-volume: {claim: session-1, volume: data}
  - pick-sandbox: {claim: session-1}
  - adopt-sandbox: {claim: session-1}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: data}
  - delete-volume: {volume: data}
expect:
  volumes: {data: absent}
  harms: [deleted-while-mounted]
because: volume-in-use

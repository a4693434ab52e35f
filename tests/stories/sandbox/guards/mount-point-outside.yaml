title: 'Bypassing mount-point-outside: an agent''s symlink redirects the mount on the node'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  bypassedGuards: [mount-point-outside]
steps:
  - create-volume: {name: data, files: 3}
  - settle: {}
  - create-claim: {name: session-1}
  - select-volume: {claim: session-1, volume: data}
  - tamper: {pod: warm-1, action: symlink}
  - pick-sandbox: {claim: session-1}
  - adopt-sandbox: {claim: session-1}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: data}
expect:
  pods: {warm-1: {mounts: [data], visibleVolume: absent}}
  harms: [mount-outside-pod]
because: mount-point-outside

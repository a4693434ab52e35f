title: 'Bypassing mount-on-root: the volume is not visible, and .ready is written into it'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  bypassedGuards: [mount-on-root]
steps:
  - create-volume: {name: data, files: 3}
  - settle: {}
  - create-claim: {name: session-1}
  - select-volume: {claim: session-1, volume: data}
  - pick-sandbox: {claim: session-1}
  - adopt-sandbox: {claim: session-1}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: data, target: root}
  - signal-ready: {pod: warm-1}
expect:
  pods: {warm-1: {visibleVolume: absent, agent: waiting}}
  harms: [stale-ready, ready-not-visible]
because: mount-on-root

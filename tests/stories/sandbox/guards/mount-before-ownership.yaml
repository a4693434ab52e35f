title: 'Bypassing mount-before-ownership: an unclaimed sandbox can read a tenant''s files'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  bypassedGuards: [mount-before-ownership]
steps:
  - create-volume: {name: data, files: 3}
  - settle: {}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: data}
expect:
  pods: {warm-1: {visibleVolume: data}}
  harms: [foreign-volume]
because: mount-before-ownership

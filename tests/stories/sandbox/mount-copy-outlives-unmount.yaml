title: A container that starts while its volume is bound keeps its own copy of the mount
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  template: {mountPropagation: None}
  bypassedGuards: [incompatible-template]
steps:
  - create-claim: {name: session-1}
  - create-volume: {name: data}
  - select-volume: {claim: session-1, volume: data}
  - settle: {}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: data}
  - restart: {pod: warm-1}
    expect: {pods: {warm-1: {visibleVolume: data}}}
  - unmount: {pod: warm-1}
    expect: {outcome: stop-writers-first}
  - bypass-guard: {guard: stop-writers-first}
  - unmount: {pod: warm-1}
    expect: {outcome: ok, pods: {warm-1: {mounts: [], visibleVolume: data}}}
expect:
  volumes: {data: {writers: [warm-1]}}
  pods: {warm-1: {mounts: [], visibleVolume: data}}
because: mounts.jsonl BUSY-privatecopy

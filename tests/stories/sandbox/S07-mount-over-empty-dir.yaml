title: A mount over the emptyDir itself is not visible, but one on a subdirectory is
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
steps:
  - create-claim: {name: session-1}
  - create-volume: {name: data}
  - select-volume: {claim: session-1, volume: data}
  - settle: {}
  - add-finalizer: {pod: warm-1}
  - bypass-guard: {guard: mount-on-root}
  - bind-mount: {pod: warm-1, volume: data, target: root}
  - settle: {}
    expect: {pods: {warm-1: {visibleVolume: absent}}}
  - stop-agent: {pod: warm-1}
  - unmount: {pod: warm-1}
  - enforce-guard: {guard: mount-on-root}
  - bind-mount: {pod: warm-1, volume: data, target: root}
    expect: {outcome: mount-on-root}
  - bind-mount: {pod: warm-1, volume: data}
  - settle: {}
    expect: {pods: {warm-1: {visibleVolume: data}}}
expect:
  pods: {warm-1: {mounts: [data], visibleVolume: data}}
  harms: []
because: mount-on-root

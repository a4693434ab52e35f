title: Without force-shared, the agent is never notified that its volume is ready
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  template: {forceShared: false}
  bypassedGuards: [incompatible-template]
steps:
  - create-claim: {name: session-1}
  - create-volume: {name: data}
  - select-volume: {claim: session-1, volume: data}
  - settle: {}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: data}
  - signal-ready: {pod: warm-1}
  - wake-agent: {pod: warm-1}
    expect: {outcome: not-due}
  - settle: {}
    expect: {pods: {warm-1: {visibleVolume: absent}}}
expect:
  pods: {warm-1: {mounts: [data], visibleVolume: absent, ready: true, agent: waiting}}
  harms: [ready-not-visible]
because: gvisor containerd/configuration.md

title:
  ja: force-shared がないと、エージェントにボリュームの準備完了が伝わらない
  en: Without force-shared, the agent is never notified that its volume is ready
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  template: {forceShared: false}
  passed: [unfit-template]
steps:
  - claim: {name: session-1}
  - provision: {name: data}
  - select: {claim: session-1, volume: data}
  - settle: {}
  - protect: {pod: warm-1}
  - bind: {pod: warm-1, volume: data}
  - signal: {pod: warm-1}
  - wake: {pod: warm-1}
    expect: {outcome: not-due}
  - verify: {pod: warm-1}
    expect: {outcome: not-visible}
expect:
  pods: {warm-1: {mounts: [data], sees: absent, ready: true, agent: waiting}}
  harms: [waits-for-ever]
because: gvisor containerd/configuration.md

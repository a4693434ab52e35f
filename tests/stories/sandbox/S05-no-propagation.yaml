title:
  ja: マウント伝播がないと、マウントはノードにだけ見え、サンドボックスには見えない
  en: Without mount propagation, the mount is visible on the node but not in the sandbox
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  template: {mountPropagation: None}
steps:
  - claim: {name: session-1}
  - provision: {name: data}
  - select: {claim: session-1, volume: data}
  - settle: {}
  - protect: {pod: warm-1}
  - bind: {pod: warm-1, volume: data}
    expect: {outcome: unfit-template}
    because: unfit-template
  - pass: {guard: unfit-template}
  - bind: {pod: warm-1, volume: data}
  - signal: {pod: warm-1}
  - settle: {}
  - write: {pod: warm-1}
    expect: {outcome: permission-denied}
  - verify: {pod: warm-1}
    expect: {outcome: not-visible}
expect:
  pods: {warm-1: {mounts: [data], sees: absent, ready: true, agent: working, worksIn: absent}}
  volumes: {data: {writtenBy: []}}
  harms: [beside-volume]
because: unfit-template

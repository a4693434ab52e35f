title:
  ja: unfit-template を無視すると、マウント伝播がなく、エージェントはボリュームの外に書き込む
  en: 'Bypassing unfit-template: without propagation, the agent writes outside its volume'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  template: {mountPropagation: None}
  passed: [unfit-template]
steps:
  - provision: {name: data, files: 3}
  - settle: {}
  - claim: {name: session-1}
  - select: {claim: session-1, volume: data}
  - pick: {claim: session-1}
  - adopt: {claim: session-1}
  - protect: {pod: warm-1}
  - bind: {pod: warm-1, volume: data}
  - signal: {pod: warm-1}
  - wake: {pod: warm-1}
expect:
  pods: {warm-1: {mounts: [data], worksIn: absent}}
  harms: [beside-volume]
because: unfit-template

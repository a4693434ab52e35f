title:
  ja: signal-before-mount を無視すると、エージェントが早く動き出して emptyDir に書き込む
  en: 'Bypassing signal-before-mount: the agent starts too early and writes to the emptyDir'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  passed: [signal-before-mount]
steps:
  - provision: {name: data, files: 3}
  - settle: {}
  - claim: {name: session-1}
  - select: {claim: session-1, volume: data}
  - pick: {claim: session-1}
  - adopt: {claim: session-1}
  - signal: {pod: warm-1}
  - wake: {pod: warm-1}
expect:
  pods: {warm-1: {agent: working, worksIn: absent}}
  harms: [beside-volume]
because: signal-before-mount

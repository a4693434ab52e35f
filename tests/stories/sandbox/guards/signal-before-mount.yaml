title: 'Bypassing signal-before-mount: the agent starts too early and writes to the emptyDir'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  bypassedGuards: [signal-before-mount]
steps:
  - create-volume: {name: data, files: 3}
  - settle: {}
  - create-claim: {name: session-1}
  - select-volume: {claim: session-1, volume: data}
  - pick-sandbox: {claim: session-1}
  - adopt-sandbox: {claim: session-1}
  - signal-ready: {pod: warm-1}
  - wake-agent: {pod: warm-1}
expect:
  pods: {warm-1: {agent: working, workingVolume: absent}}
  harms: [working-outside-volume]
because: signal-before-mount

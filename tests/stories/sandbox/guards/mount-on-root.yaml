title:
  ja: mount-on-root を無視すると、ボリュームは見えず、.ready もボリュームに書かれる
  en: 'Bypassing mount-on-root: the volume is not visible, and .ready is written into it'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  passed: [mount-on-root]
steps:
  - provision: {name: data, files: 3}
  - settle: {}
  - claim: {name: session-1}
  - select: {claim: session-1, volume: data}
  - pick: {claim: session-1}
  - adopt: {claim: session-1}
  - protect: {pod: warm-1}
  - bind: {pod: warm-1, volume: data, target: root}
  - signal: {pod: warm-1}
expect:
  pods: {warm-1: {sees: absent, agent: waiting}}
  harms: [stale-ready, waits-for-ever]
because: mount-on-root

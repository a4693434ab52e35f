title:
  ja: ready-on-volume を無視すると、ボリューム内の .ready が次のセッションにも残る
  en: 'Bypassing ready-on-volume: a stale .ready remains for the next session'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  passed: [ready-on-volume]
steps:
  - provision: {name: data, files: 3}
  - settle: {}
  - claim: {name: session-1}
  - select: {claim: session-1, volume: data}
  - pick: {claim: session-1}
  - adopt: {claim: session-1}
  - protect: {pod: warm-1}
  - bind: {pod: warm-1, volume: data}
  - signal: {pod: warm-1, into: volume}
expect:
  volumes: {data: {ready: true}}
  harms: [stale-ready]
because: ready-on-volume

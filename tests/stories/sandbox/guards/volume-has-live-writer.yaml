title:
  ja: volume-has-live-writer を無視すると、2 つの Pod が同じボリュームに書き込む
  en: 'Bypassing volume-has-live-writer: two pods write to one volume'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  passed: [volume-has-live-writer]
steps:
  - provision: {name: data, files: 3}
  - settle: {}
  - claim: {name: session-1}
  - select: {claim: session-1, volume: data}
  - claim: {name: session-2}
  - select: {claim: session-2, volume: data}
  - pick: {claim: session-2}
  - adopt: {claim: session-2}
  - protect: {pod: warm-1}
  - bind: {pod: warm-1, volume: data}
  - pick: {claim: session-1}
  - adopt: {claim: session-1}
  - protect: {pod: warm-2}
  - bind: {pod: warm-2, volume: data}
expect:
  volumes: {data: {writers: [warm-1, warm-2]}}
  harms: [two-writers]
because: volume-has-live-writer

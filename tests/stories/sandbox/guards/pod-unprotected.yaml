title:
  ja: pod-unprotected を無視すると、終了中の Pod にバインドしたボリュームの内容も削除される
  en: 'Bypassing pod-unprotected: a volume bound into a terminating pod is wiped with it'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  passed: [pod-unprotected]
steps:
  - provision: {name: data, files: 3}
  - settle: {}
  - claim: {name: session-1}
  - select: {claim: session-1, volume: data}
  - pick: {claim: session-1}
  - adopt: {claim: session-1}
  - drain: {node: node-a}
  - bind: {pod: warm-1, volume: data}
  - stop: {pod: warm-1}
  - remove-dir: {pod: warm-1}
  - end-removal: {pod: warm-1}
expect:
  volumes: {data: {files: 0, wiped: all}}
  harms: [files-wiped, stuck]
because: pod-unprotected

title:
  ja: unmount-first を無視すると、ノードの drain でバインド中のボリュームのファイルが削除される
  en: 'Bypassing unmount-first: draining a node deletes the files of its bound volumes'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  passed: [unmount-first]
steps:
  - provision: {name: data, files: 3}
  - settle: {}
  - claim: {name: session-1}
  - select: {claim: session-1, volume: data}
  - pick: {claim: session-1}
  - adopt: {claim: session-1}
  - protect: {pod: warm-1}
  - bind: {pod: warm-1, volume: data}
  - drain: {node: node-a}
  - stop: {pod: warm-1}
  - remove-dir: {pod: warm-1}
  - end-removal: {pod: warm-1}
expect:
  volumes: {data: {files: 0, wiped: all}}
  harms: [files-wiped, stuck]
because: unmount-first

title:
  ja: finalizer-before-unmount を無視すると、クリーンアップでファイルが削除される
  en: 'Bypassing finalizer-before-unmount: the cleanup deletes the files'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  passed: [finalizer-before-unmount]
steps:
  - provision: {name: data, files: 3}
  - settle: {}
  - claim: {name: session-1}
  - select: {claim: session-1, volume: data}
  - pick: {claim: session-1}
  - adopt: {claim: session-1}
  - protect: {pod: warm-1}
  - bind: {pod: warm-1, volume: data}
  - delete-claim: {claim: session-1}
  - release: {claim: session-1}
  - collect: {sandbox: warm-1}
  - stop: {pod: warm-1}
  - remove-dir: {pod: warm-1}
  - end-removal: {pod: warm-1}
expect:
  volumes: {data: {files: 0, wiped: all}}
  harms: [files-wiped, stuck]
because: finalizer-before-unmount

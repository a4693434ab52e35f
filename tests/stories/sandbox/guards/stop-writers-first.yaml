title:
  ja: stop-writers-first を無視すると、umount -l の後もマウントテーブルに現れない書き込みが続く
  en: 'Bypassing stop-writers-first: a lazy unmount leaves a writer that no mount table shows'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  passed: [stop-writers-first]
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
  - unbind: {pod: warm-1, lazy: true}
  - delete-sandbox: {sandbox: warm-1}
  - pick: {claim: session-1}
  - adopt: {claim: session-1}
  - protect: {pod: warm-2}
  - bind: {pod: warm-2, volume: data}
expect:
  volumes: {data: {writers: [warm-1, warm-2]}}
  harms: [two-writers]
because: stop-writers-first

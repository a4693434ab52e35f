title:
  ja: バインド中に再起動したコンテナは、マウントのコピーを保持する
  en: A container that starts while its volume is bound keeps its own copy of the mount
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  template: {mountPropagation: None}
  passed: [unfit-template]
steps:
  - claim: {name: session-1}
  - provision: {name: data}
  - select: {claim: session-1, volume: data}
  - settle: {}
  - protect: {pod: warm-1}
  - bind: {pod: warm-1, volume: data}
  - restart: {pod: warm-1}
    expect: {pods: {warm-1: {sees: data}}}
  - unbind: {pod: warm-1}
    expect: {outcome: stop-writers-first}
  - pass: {guard: stop-writers-first}
  - unbind: {pod: warm-1}
    expect: {outcome: ok, pods: {warm-1: {mounts: [], sees: data}}}
expect:
  volumes: {data: {writers: [warm-1]}}
  pods: {warm-1: {mounts: [], sees: data}}
because: mounts.jsonl BUSY-privatecopy

title:
  ja: マウント伝播がないと、エージェントが自分のディレクトリに書いたデータは Pod とともに失われる
  en: Without mount propagation, an agent writes to its own directory and its work is lost
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  template: {mountPropagation: None}
  passed: [unfit-template, mount-point-outside]
steps:
  - claim: {name: session-1}
  - provision: {name: data}
  - select: {claim: session-1, volume: data}
  - settle: {}
  - protect: {pod: warm-1}
  - tamper: {pod: warm-1, how: own}
  - bind: {pod: warm-1, volume: data}
  - signal: {pod: warm-1}
  - settle: {}
  - write: {pod: warm-1}
    expect: {outcome: ok, pods: {warm-1: {localWork: true}}}
  - delete-claim: {claim: session-1}
  - stop-agent: {pod: warm-1}
  - unbind: {pod: warm-1}
  - release: {claim: session-1}
  - settle: {}
expect:
  pods: {warm-1: absent}
  volumes: {data: {writtenBy: [], wiped: nothing}}
  harms: [work-lost]
because: unfit-template

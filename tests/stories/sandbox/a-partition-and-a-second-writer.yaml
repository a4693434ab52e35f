title:
  ja: 分断されたノードは書き込みを続けるため、フェンシングしないと 2 つの Pod が書き込む
  en: A partitioned node keeps writing, so without fencing there are two writers
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
steps:
  - claim: {name: session-1}
  - provision: {name: data}
  - select: {claim: session-1, volume: data}
  - settle: {}
  - protect: {pod: warm-1}
  - bind: {pod: warm-1, volume: data}
  - signal: {pod: warm-1}
  - settle: {}
  - write: {pod: warm-1}

  - cut-off: {node: node-a}
  - pass: {guard: node-not-fenced}
  - delete-claim: {claim: session-1}
  - release: {claim: session-1}
  - delete-pod: {pod: warm-1, force: true}

  - claim: {name: session-2}
  - select: {claim: session-2, volume: data}
  - settle: {}
  - protect: {pod: warm-2}
  - bind: {pod: warm-2, volume: data}
  - signal: {pod: warm-2}
  - settle: {}
  - write: {pod: warm-2}

  - write: {pod: warm-1}
expect:
  claims: {session-1: absent}
  volumes: {data: {writers: [warm-1, warm-2], writtenBy: [warm-1, warm-2]}}
  harms: [two-writers]
because: node-not-fenced

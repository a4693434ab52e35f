title:
  ja: デーモンがないとセッションは終了できないが、データは失われない
  en: Without its daemon, a session cannot end but loses no data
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

  - stop-daemon: {node: node-a}
  - delete-claim: {claim: session-1}
  - stop-agent: {pod: warm-1}
  - unbind: {pod: warm-1}
    expect: {outcome: no-daemon-on-node}
    because: no-daemon-on-node
  - release: {claim: session-1}
    expect: {outcome: finalizer-before-unmount}
  - settle: {}
    expect:
      claims: {session-1: {phase: Terminating, finalizer: true}}
      pods: {warm-1: {containers: running, mounts: [data], terminating: false}}
  - start-daemon: {node: node-a}
  - unbind: {pod: warm-1}
  - release: {claim: session-1}
  - settle: {}
expect:
  claims: {session-1: absent}
  pods: {warm-1: absent}
  volumes: {data: {writtenBy: [warm-1], wiped: nothing}}
  harms: []
because: no-daemon-on-node

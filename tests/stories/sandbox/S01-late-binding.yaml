title:
  ja: 実行中のサンドボックスにボリュームをマウントする
  en: A volume is mounted into a running sandbox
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

  - verify: {pod: warm-1}
    expect: {outcome: ok, actor: orchestrator}
expect:
  claims: {session-1: {phase: Assigned, sandbox: warm-1, volume: data, finalizer: true}}
  sandboxes: {warm-1: {claim: session-1, launchType: warm, operatingMode: Running}}
  pods: {warm-1: {node: node-a, mounts: [data], sees: data, agent: working, worksIn: data, ready: true}}
  volumes: {data: {phase: Bound, writtenBy: [warm-1], writers: [warm-1], ready: false, filesOf: agent}}
  members: 2
  harms: []
because: the late-binding guide, steps 1 to 6

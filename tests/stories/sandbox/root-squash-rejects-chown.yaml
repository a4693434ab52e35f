title: With root_squash, the daemon cannot change the owner of the files
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  storage: {rootSquash: true}
steps:
  - create-claim: {name: session-1}
  - create-volume: {name: data}
  - select-volume: {claim: session-1, volume: data}
  - settle: {}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: data}
    expect: {outcome: ok, pods: {warm-1: {mounts: [data]}}, volumes: {data: {filesOwner: root}}}
  - signal-ready: {pod: warm-1}
    expect: {outcome: signal-before-mount}
expect:
  pods: {warm-1: {mounts: [data], ready: false, agent: waiting}}
because: mounts.jsonl NFSv3-ROOT_SQUASH

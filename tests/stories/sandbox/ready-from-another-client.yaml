title: A .ready file written by another client remains for the next session
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
steps:
  - create-claim: {name: session-1}
  - create-volume: {name: data}
  - select-volume: {claim: session-1, volume: data}
  - settle: {}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: data}
  - signal-ready: {pod: warm-1, location: server}
    expect: {outcome: ready-on-volume}
  - bypass-guard: {guard: ready-on-volume}
  - signal-ready: {pod: warm-1, location: server}
  - wake-agent: {pod: warm-1}

  - delete-claim: {claim: session-1}
  - stop-agent: {pod: warm-1}
  - unmount: {pod: warm-1}
  - remove-finalizers: {claim: session-1}
  - settle: {}

  - create-claim: {name: session-2}
  - select-volume: {claim: session-2, volume: data}
  - settle: {}
  - add-finalizer: {pod: warm-2}
  - bind-mount: {pod: warm-2, volume: data}
  - wake-agent: {pod: warm-2}
    expect: {outcome: ok}
expect:
  pods: {warm-2: {agent: working, ready: false}}
  volumes: {data: {ready: true}}
  harms: [stale-ready]
because: mounts.jsonl NFS-CACHE and READY-inside-volume-2

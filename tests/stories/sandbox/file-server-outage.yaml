title: While the file server is down, writes hang and the unmount fails; the write completes later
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
  - signal-ready: {pod: warm-1}
  - settle: {}
  - write: {pod: warm-1}

  - storage-down: {}
  - write: {pod: warm-1}
    expect: {outcome: ok}
  - write: {pod: warm-1}
    expect: {outcome: agent-not-running}
  - unmount: {pod: warm-1}
    expect: {outcome: storage-unreachable}
  - storage-up: {}
  - write: {pod: warm-1}
    expect: {outcome: ok}
expect:
  pods: {warm-1: {workingVolume: data}}
  harms: []
because: mounts.jsonl NFSv4.1-DOWN

title: When a pod is deleted after the unmount, the files survive and are bound to the new pod
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
steps:
  - create-claim: {name: session-1}
  - create-volume: {name: data, files: 3}
  - select-volume: {claim: session-1, volume: data}
  - settle: {}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: data}
  - signal-ready: {pod: warm-1}
  - settle: {}
  - write: {pod: warm-1}

  - stop-agent: {pod: warm-1}
  - unmount: {pod: warm-1}
  - delete-pod: {pod: warm-1}
    expect: {outcome: ok}
  - settle: {}
    expect: {pods: {warm-1: {terminating: true, emptyDir: removed, timesCreated: 1}}}
  - remove-pod-finalizer: {pod: warm-1}
  - settle: {}
    expect: {pods: {warm-1: {timesCreated: 2, mounts: [], ready: false, agent: waiting}}}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: data}
  - signal-ready: {pod: warm-1}
  - settle: {}
expect:
  pods: {warm-1: {timesCreated: 2, workingVolume: data}}
  volumes: {data: {files: 3, wiped: none}}
  harms: []
because: unknown-pod

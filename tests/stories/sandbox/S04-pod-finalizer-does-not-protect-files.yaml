title: When a pod is deleted with its volume mounted, the finalizer protects the object but not the files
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

  - delete-pod: {pod: warm-1}
    expect: {outcome: unmount-first}
    because: unmount-first
  - bypass-guard: {guard: unmount-first}
  - delete-pod: {pod: warm-1}
    expect: {outcome: ok, pods: {warm-1: {terminating: true, finalizer: true, containers: running}}}
  - settle: {}
expect:
  claims: {session-1: {phase: Assigned, finalizer: true}}
  pods: {warm-1: {terminating: true, finalizer: true, containers: stopped, emptyDir: stuck}}
  volumes: {data: {files: 0, wiped: all, writers: []}}
  harms: [files-wiped, empty-dir-stuck]
because: kubernetes issues 73584 and 76360

title: Removing both finalizers before the unmount deletes the files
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

  - delete-claim: {claim: session-1}
  - remove-finalizers: {claim: session-1}
    expect: {outcome: finalizer-before-unmount}
    because: finalizer-before-unmount
  - bypass-guard: {guard: finalizer-before-unmount}
  - remove-finalizers: {claim: session-1}
    expect: {outcome: ok, claims: {session-1: absent}}
  - settle: {}
    expect:
      pods: {warm-1: {emptyDir: stuck, mounts: [data], terminating: true, finalizer: false}}
      volumes: {data: {phase: Bound, files: 0, writtenBy: [], wiped: all}}
  - unmount: {pod: warm-1}
  - settle: {}
expect:
  pods: {warm-1: absent}
  volumes: {data: {files: 0, wiped: all}}
  harms: [files-wiped]
because: kubernetes PR 136504

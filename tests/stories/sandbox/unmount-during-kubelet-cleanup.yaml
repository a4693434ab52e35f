title: Once the kubelet's cleanup has entered the mount, it is too late to unmount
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

  - evict: {pod: warm-1}
  - begin-empty-dir-removal: {pod: warm-1}
    expect: {pods: {warm-1: {emptyDir: being-removed}}}
  - unmount: {pod: warm-1}
    expect: {outcome: busy}
  - unmount: {pod: warm-1, lazy: true}
    expect: {outcome: ok, pods: {warm-1: {mounts: []}}}
  - finish-empty-dir-removal: {pod: warm-1}
expect:
  pods: {warm-1: {failed: true, emptyDir: removed}}
  volumes: {data: {files: 0, wiped: all}}
  harms: [files-wiped]
because: mounts.jsonl RACE-nested-lazy-0

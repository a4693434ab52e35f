title:
  ja: アンマウントの前に両方のファイナライザーを外すと、ファイルが削除される
  en: Removing both finalizers before the unmount deletes the files
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
steps:
  - claim: {name: session-1}
  - provision: {name: data, files: 3}
  - select: {claim: session-1, volume: data}
  - settle: {}
  - protect: {pod: warm-1}
  - bind: {pod: warm-1, volume: data}
  - signal: {pod: warm-1}
  - settle: {}
  - write: {pod: warm-1}

  - delete-claim: {claim: session-1}
  - release: {claim: session-1}
    expect: {outcome: finalizer-before-unmount}
    because: finalizer-before-unmount
  - pass: {guard: finalizer-before-unmount}
  - release: {claim: session-1}
    expect: {outcome: ok, claims: {session-1: absent}}
  - settle: {}
    expect:
      pods: {warm-1: {emptyDir: stuck, mounts: [data], terminating: true, finalizer: false}}
      volumes: {data: {phase: Bound, files: 0, writtenBy: [], wiped: all}}
  - unbind: {pod: warm-1}
  - settle: {}
expect:
  pods: {warm-1: absent}
  volumes: {data: {files: 0, wiped: all}}
  harms: [files-wiped]
because: kubernetes PR 136504

title:
  ja: アンマウントしてから Pod を削除すれば、ファイルは残り、新しい Pod に再バインドできる
  en: When a pod is deleted after the unmount, the files survive and are bound to the new pod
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

  - stop-agent: {pod: warm-1}
  - unbind: {pod: warm-1}
  - delete-pod: {pod: warm-1}
    expect: {outcome: ok}
  - settle: {}
    expect: {pods: {warm-1: {terminating: true, emptyDir: removed, made: 1}}}
  - release-pod: {pod: warm-1}
  - settle: {}
    expect: {pods: {warm-1: {made: 2, mounts: [], ready: false, agent: waiting}}}
  - protect: {pod: warm-1}
  - bind: {pod: warm-1, volume: data}
  - signal: {pod: warm-1}
  - settle: {}
expect:
  pods: {warm-1: {made: 2, worksIn: data}}
  volumes: {data: {files: 3, wiped: nothing}}
  harms: []
because: unknown-pod

title:
  ja: emptyDir 自体へのマウントは見えないが、サブディレクトリへのマウントは見える
  en: A mount over the emptyDir itself is not visible, but one on a subdirectory is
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
  - pass: {guard: mount-on-root}
  - bind: {pod: warm-1, volume: data, target: root}
  - verify: {pod: warm-1}
    expect: {outcome: not-visible}
  - stop-agent: {pod: warm-1}
  - unbind: {pod: warm-1}
  - heed: {guard: mount-on-root}
  - bind: {pod: warm-1, volume: data, target: root}
    expect: {outcome: mount-on-root}
  - bind: {pod: warm-1, volume: data}
  - verify: {pod: warm-1}
    expect: {outcome: ok}
expect:
  pods: {warm-1: {mounts: [data], sees: data}}
  harms: []
because: mount-on-root

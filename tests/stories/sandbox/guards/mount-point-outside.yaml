title:
  ja: mount-point-outside を無視すると、エージェントのシンボリックリンクでマウント先がノードの別の場所になる
  en: 'Bypassing mount-point-outside: an agent''s symlink redirects the mount on the node'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  passed: [mount-point-outside]
steps:
  - provision: {name: data, files: 3}
  - settle: {}
  - claim: {name: session-1}
  - select: {claim: session-1, volume: data}
  - tamper: {pod: warm-1, how: link}
  - pick: {claim: session-1}
  - adopt: {claim: session-1}
  - protect: {pod: warm-1}
  - bind: {pod: warm-1, volume: data}
expect:
  pods: {warm-1: {mounts: [data], sees: absent}}
  harms: [astray]
because: mount-point-outside

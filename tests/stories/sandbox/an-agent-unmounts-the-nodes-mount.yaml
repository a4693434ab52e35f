title:
  ja: Bidirectional では、コンテナ内でアンマウントするとノードのマウントも外れる
  en: With Bidirectional propagation, an agent's unmount also removes the node's mount
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  template: {runtime: runc, mountPropagation: Bidirectional, privileged: true}
  passed: [unfit-template]
steps:
  - claim: {name: session-1}
  - provision: {name: data}
  - select: {claim: session-1, volume: data}
  - settle: {}
  - protect: {pod: warm-1}
  - bind: {pod: warm-1, volume: data}
  - unmount-inside: {pod: warm-1}
    expect: {outcome: ok, actor: agent}
expect:
  pods: {warm-1: {mounts: [], sees: absent}}
because: mounts.jsonl PROP-inner-umount-hostshared-rshared

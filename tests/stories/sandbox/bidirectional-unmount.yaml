title: With Bidirectional propagation, an agent's unmount also removes the node's mount
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  template: {runtime: runc, mountPropagation: Bidirectional, privileged: true}
  bypassedGuards: [incompatible-template]
steps:
  - create-claim: {name: session-1}
  - create-volume: {name: data}
  - select-volume: {claim: session-1, volume: data}
  - settle: {}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: data}
  - unmount-inside: {pod: warm-1}
    expect: {outcome: ok}
expect:
  pods: {warm-1: {mounts: [], visibleVolume: absent}}
because: mounts.jsonl PROP-inner-umount-hostshared-rshared

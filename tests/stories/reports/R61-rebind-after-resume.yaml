# Report R61: the pod spec does not change, so the claim still gets a warm start. After a suspend,
# the volume has to be bound again on the pod's new node. Not modeled: one volume shared by all
# users with a directory each, and the daemon's PVC in its own namespace.
title: A late-bound volume is bound again when the sandbox resumes on another node
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 1}
  storage: {mount: bind}
steps:
  - create-claim: {name: claim-1}
  - create-volume: {name: users-u1}
  - select-volume: {claim: claim-1, volume: users-u1}
  - settle: {}
    expect: {sandboxes: {warm-1: {claim: claim-1, launchType: warm}}}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: users-u1}
  - signal-ready: {pod: warm-1}
  - settle: {}
  - write: {pod: warm-1}
    expect: {pods: {warm-1: {node: node-a, workingVolume: users-u1}}}
  - suspend: {sandbox: warm-1}
    expect: {outcome: unmount-first}
  - stop-agent: {pod: warm-1}
  - unmount: {pod: warm-1}
  - suspend: {sandbox: warm-1}
  - remove-pod-finalizer: {pod: warm-1}
  - settle: {}
  - drain: {node: node-a}
  - resume: {sandbox: warm-1}
  - settle: {}
    expect: {pods: {warm-1: {timesCreated: 2, node: node-b, mounts: [], agent: waiting}}}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: users-u1}
  - signal-ready: {pod: warm-1}
  - settle: {}
expect:
  pods: {warm-1: {workingVolume: users-u1}}
  volumes: {users-u1: {writtenBy: [warm-1], wiped: none}}
  harms: []
because: kubernetes-sigs/agent-sandbox PR 1023 and 1652

title: What is rejected before the volume is mounted
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
steps:
  - create-claim: {name: session-1}
  - create-volume: {name: data}
  - select-volume: {claim: session-1, volume: data}
  - settle: {}
  - bind-mount: {pod: warm-1, volume: data}
    expect: {outcome: pod-unprotected}
  - add-finalizer: {pod: warm-1}
  - write: {pod: warm-1}
    expect: {outcome: agent-not-running}
  - remove-files: {pod: warm-1}
    expect: {outcome: not-visible}
  - signal-ready: {pod: warm-1}
    expect: {outcome: signal-before-mount}
  - bind-mount: {pod: warm-1, volume: data, target: root}
    expect: {outcome: mount-on-root}
  - storage-down: {}
  - bind-mount: {pod: warm-1, volume: data}
    expect: {outcome: storage-unreachable}
  - storage-up: {}
  - disconnect: {node: node-a}
  - bind-mount: {pod: warm-1, volume: data}
    expect: {outcome: node-unreachable}
  - restore-node: {node: node-a}
  - tamper: {pod: warm-1, action: symlink}
  - bind-mount: {pod: warm-1, volume: data}
    expect: {outcome: mount-point-outside}

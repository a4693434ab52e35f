# Starts with a bind mount that violates many rules, and then fixes the violations one at a time.
title: When several rules reject a bind mount, the earliest is reported
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  template: {mountPropagation: None}
  bypassedGuards: [claim-finalizer]
steps:
  - create-claim: {name: session-1, finalizer: false}
  - enforce-guard: {guard: claim-finalizer}
  - settle: {}
  - storage-down: {}
  - disconnect: {node: node-a}
  - tamper: {pod: warm-1, action: symlink}

  - bind-mount: {pod: warm-1, volume: data, target: root}
    expect: {outcome: unknown-volume}
  - create-volume: {name: data}
  - bind-mount: {pod: warm-1, volume: data, target: root}
    expect: {outcome: pvc-not-bound}
  - bind-claim: {volume: data}
  - bind-mount: {pod: warm-1, volume: data, target: root}
    expect: {outcome: node-unreachable}
  - restore-node: {node: node-a}
  - bind-mount: {pod: warm-1, volume: data, target: root}
    expect: {outcome: storage-unreachable}
  - storage-up: {}
  - bind-mount: {pod: warm-1, volume: data, target: root}
    expect: {outcome: claim-finalizer}
  - bypass-guard: {guard: claim-finalizer}
  - bind-mount: {pod: warm-1, volume: data, target: root}
    expect: {outcome: mount-before-ownership}
  - select-volume: {claim: session-1, volume: data}
  - bind-mount: {pod: warm-1, volume: data, target: root}
    expect: {outcome: pod-unprotected}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: data, target: root}
    expect: {outcome: mount-on-root}
  # From here on, the target is a subdirectory.
  - bind-mount: {pod: warm-1, volume: data}
    expect: {outcome: mount-point-outside}
  - bypass-guard: {guard: mount-point-outside}
  - bind-mount: {pod: warm-1, volume: data}
    expect: {outcome: incompatible-template}
  - bypass-guard: {guard: incompatible-template}
  - bind-mount: {pod: warm-1, volume: data}
    expect: {outcome: ok}
  - bind-mount: {pod: warm-1, volume: data}
    expect: {outcome: already-mounted}

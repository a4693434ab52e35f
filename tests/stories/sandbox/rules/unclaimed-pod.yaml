title: What is rejected before a pod is claimed
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
steps:
  - stop-containers: {pod: warm-1}
    expect: {outcome: not-due}
  - fence: {node: node-a}
    expect: {outcome: node-still-reachable}
  - create-claim: {name: session-1, finalizer: false}
    expect: {outcome: claim-finalizer}
  - create-volume: {name: data}
  - bind-mount: {pod: warm-1, volume: data}
    expect: {outcome: pvc-not-bound}
  - settle: {}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: data}
    expect: {outcome: mount-before-ownership}
  - delete-pod: {pod: warm-2, force: false}
  - add-finalizer: {pod: warm-2}
    expect: {outcome: pod-terminating}

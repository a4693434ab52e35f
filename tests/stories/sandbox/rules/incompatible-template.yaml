title: A mount that the pod would not see is rejected
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  template: {mountPropagation: None}
steps:
  - create-claim: {name: session-1}
  - create-volume: {name: data}
  - select-volume: {claim: session-1, volume: data}
  - settle: {}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: data}
    expect: {outcome: incompatible-template}

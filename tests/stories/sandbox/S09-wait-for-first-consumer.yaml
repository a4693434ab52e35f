title: WaitForFirstConsumer waits forever, but Immediate does not
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
steps:
  - create-claim: {name: session-1}
  - create-volume: {name: late, volumeBindingMode: WaitForFirstConsumer}
  - select-volume: {claim: session-1, volume: late}
  - settle: {}
  - add-finalizer: {pod: warm-1}
  - bind-claim: {volume: late}
    expect: {outcome: not-due}
  - bind-mount: {pod: warm-1, volume: late}
    expect: {outcome: pvc-not-bound}
    because: pvc-not-bound
  - create-volume: {name: now}
  - select-volume: {claim: session-1, volume: now}
  - settle: {}
  - bind-mount: {pod: warm-1, volume: now}
    expect: {outcome: ok}
expect:
  volumes: {late: {phase: Pending}, now: {phase: Bound}}
  pods: {warm-1: {mounts: [now]}}
because: pvc-not-bound

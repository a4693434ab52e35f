# Report R56: a pod that was evicted under node pressure stays Failed and is not replaced.
# Suspending and resuming the sandbox replaces it. So does deleting the sandbox, but that also
# deletes the volume.
title: A failed pod is not replaced until the sandbox is suspended and resumed
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: sb, replicas: 1}
  template: {volumeClaimTemplate: Delete}
steps:
  - create-claim: {name: claim-1}
  - settle: {}
  - evict: {pod: sb-1}
  - settle: {}
    expect: {pods: {sb-1: {failed: true, containers: stopped, timesCreated: 1}}}
  - suspend: {sandbox: sb-1}
  - settle: {}
    expect: {pods: {sb-1: absent}, sandboxes: {sb-1: {operatingMode: Suspended}}, volumes: {data-sb-1: {phase: Bound}}}
  - resume: {sandbox: sb-1}
  - settle: {}
    expect: {pods: {sb-1: {failed: false, containers: running, timesCreated: 2}}, volumes: {data-sb-1: {phase: Bound}}}
  - delete-sandbox: {sandbox: sb-1}
expect:
  sandboxes: {sb-1: absent}
  volumes: {data-sb-1: absent}
because: kubernetes-sigs/agent-sandbox#729

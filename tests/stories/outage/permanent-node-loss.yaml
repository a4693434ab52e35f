# Neither a StatefulSet nor a Deployment with a single-node volume recovers without action.
title: When a node is lost permanently, pods with volumes need manual recovery
model: outage
given: {example: two-sites}
steps:
  - simulate-outage: {domains: [node-a1]}
    expect:
      writes: {duringOutage: true}
      loadBalancers: {lb-a: {web: {first: some, end: all}, db: {first: some, duringOutage: all}, wiki: {end: none, why: no-working-endpoints}}}
      workloads:
        web: {minWorkingPods: 2, runsOn: {end: [node-a2, node-b1, node-a2]}}
        db: {minWorkingPods: 1, allPodsFrom: never, blockedBy: {end: termination-unconfirmed}}
        wiki: {minWorkingPods: 0, allPodsFrom: never, blockedBy: {end: termination-unconfirmed}}
      volumes: {pv-1: {storageDown: false}}
      steps: [taint]
      taints: [node-a1]

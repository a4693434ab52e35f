# Quorum case T2: the site returns with its data, so waiting is enough.
title: The site with two voting members is down for 15 minutes
model: outage
given: {example: two-sites}
steps:
  - simulate-outage: {domains: [site-a], duration: 15m}
    expect:
      writes: {duringOutage: false, from: 15m10s}
      loadBalancers: {lb-a: {web: {duringOutage: none, end: all, why: load-balancer-down}}}
      workloads:
        # No writes were possible, so no pods were evicted and all of them restart on their old
        # nodes.
        web: {minWorkingPods: 1, runsOn: {duringOutage: [node-b1], end: [node-a1, node-a2, node-b1]}, blockedBy: {duringOutage: api-not-writable, end: absent}}
        db: {minWorkingPods: 0, runsOn: {duringOutage: [], end: [node-a1, node-a2]}}
        shop: {minWorkingPods: 1, allPodsTo: 0s}
      volumes: {pv-1: {storageBackend: store-a, storageDown: true}, pv-3: {storageDown: false}}
      steps: [wait-for-quorum, bypass-load-balancers, repair-storage]

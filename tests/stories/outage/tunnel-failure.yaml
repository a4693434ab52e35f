# Quorum case T4: all three voting members are up, two of them at site A. Site B keeps running but
# is unreachable.
title: When only the tunnel fails, the other site keeps running but is unreachable
model: outage
given: {example: two-sites}
steps:
  - simulate-outage: {domains: [vpn], duration: 15m}
    expect:
      writes: {duringOutage: true, to: 0s}
      apiServers: {cp-2: {duringOutage: true}, cp-3: {duringOutage: false, end: true}}
      loadBalancers: {lb-a: {web: {first: some, duringOutage: all, end: all}, shop: {first: none, duringOutage: none, end: all, why: no-route}}}
      workloads:
        # Site A has three pods by then, and a fourth process still runs at site B.
        web: {minWorkingPods: 3, runsOn: {duringOutage: [node-a1, node-a2, node-b1, node-a2], end: [node-a1, node-a2, node-a2]}}
        shop: {runsOn: {duringOutage: [node-b1], end: [node-b1]}, blockedBy: {duringOutage: volume-node-affinity-conflict}}
      volumes: {pv-3: {storageDown: false}}
      steps: [do-not-taint]

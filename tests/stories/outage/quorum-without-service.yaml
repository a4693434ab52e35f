# The load balancer is a separate failure domain. When all zones are down, no pods are evicted.
title: etcd has quorum but the service is down
model: outage
given: {example: two-sites}
steps:
  - simulate-outage: {domains: [lb-a], duration: 15m}
    expect:
      writes: {duringOutage: true, to: 0s}
      apiServers: {cp-1: {duringOutage: true}, cp-2: {duringOutage: true}, cp-3: {duringOutage: true}}
      loadBalancers:
        lb-a:
          web: {first: none, duringOutage: none, end: all, why: load-balancer-down}
          db: {duringOutage: none, end: all}
          shop: {duringOutage: none, end: all}
      workloads: {web: {minWorkingPods: 3, runsOn: {end: [node-a1, node-a2, node-b1]}}, wiki: {minWorkingPods: 1}}
      volumes: {pv-1: {storageDown: false}}
      steps: [bypass-load-balancers, do-not-taint, do-not-taint, do-not-taint]
      taints: []

# Running pods keep running. Nothing is scheduled, evicted or removed from an endpoint list.
title: The service stays up without quorum
model: outage
given: {example: two-sites}
steps:
  - simulate-outage: {domains: [hv-a]}
    expect:
      outcome: ok
      writes: {duringOutage: false, from: never, to: never}
      apiServers: {cp-1: {duringOutage: false}, cp-3: {duringOutage: false, end: false}}
      loadBalancers: {lb-a: {web: {first: all, end: all}, db: {end: all}}}
      workloads: {web: {minWorkingPods: 3, allPodsTo: 0s}, db: {minWorkingPods: 2}}
      volumes: {pv-1: {storageDown: false}}

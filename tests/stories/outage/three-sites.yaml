# With one voting member at each of three sites, etcd survives the loss of any site. The files are
# not replicated.
title: With three sites, writes continue but the files do not move
model: outage
given: {example: three-sites}
steps:
  - simulate-outage: {domains: [hv-a]}
    expect: {writes: {duringOutage: true}, steps: []}
  - simulate-outage: {domains: [site-c]}
    expect: {writes: {duringOutage: true, to: 0s}, workloads: {web: {minWorkingPods: 3}}}
  - simulate-outage: {domains: [site-a]}
    expect:
      writes: {duringOutage: true}
      loadBalancers: {lb-a: {web: {duringOutage: none}}, lb-b: {web: {first: some, duringOutage: all}, shop: {duringOutage: all}, db: {duringOutage: none, why: no-working-endpoints}}}
      workloads:
        web: {minWorkingPods: 1, runsOn: {end: [node-b1, node-b1, node-b1]}}
        db: {minWorkingPods: 0, allPodsTo: never}
        wiki: {minWorkingPods: 0, blockedBy: {end: volume-node-affinity-conflict}}
      steps: [repair-storage]
  - simulate-outage: {domains: [lb-a], duration: 15m}
    expect:
      writes: {to: 0s}
      loadBalancers: {lb-a: {web: {duringOutage: none}}, lb-b: {web: {duringOutage: all}, db: {duringOutage: all}}}
      steps: []

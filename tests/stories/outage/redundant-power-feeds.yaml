# Quorum cases T7 and T8: the outcome depends on the power cabling.
title: Losing feed B has no effect; losing both feeds takes site A down
model: outage
given: {example: two-sites}
steps:
  - simulate-outage: {domains: [power-b]}
    expect: {writes: {to: 0s}, workloads: {web: {minWorkingPods: 3}, db: {minWorkingPods: 2}}, steps: []}
  - simulate-outage: {domains: [power-a]}
    expect: {writes: {duringOutage: false}, workloads: {web: {minWorkingPods: 2}}, loadBalancers: {lb-a: {web: {duringOutage: some}}}}
  - simulate-outage: {domains: [power-a, power-b]}
    expect:
      writes: {duringOutage: false}
      loadBalancers: {lb-a: {shop: {duringOutage: none, why: load-balancer-down}}}
      workloads: {web: {minWorkingPods: 1}}

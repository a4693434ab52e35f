# In a 2+1 layout, destroying site A loses the writes that only its two members had.
title: The site with two voting members is lost permanently
model: outage
given: {example: two-sites}
steps:
  - simulate-outage: {domains: [site-a]}
    expect:
      writes: {duringOutage: false, from: never, to: never}
      workloads:
        web: {minWorkingPods: 1, allPodsTo: never, runsOn: {end: [node-b1]}}
        db: {minWorkingPods: 0, allPodsFrom: never}
      volumes: {pv-1: {storageDown: true}}
      steps: [bypass-load-balancers, repair-storage]

# web is rescheduled when its toleration expires. A zonal volume cannot leave its zone.
title: When the site with one voting member fails, only the pod with a volume stays down
model: outage
given: {example: two-sites}
steps:
  - simulate-outage: {domains: [site-b]}
    expect:
      writes: {duringOutage: true, to: 0s}
      apiServers: {cp-1: {duringOutage: true}, cp-3: {duringOutage: false}}
      loadBalancers: {lb-a: {web: {first: some, duringOutage: all}, shop: {first: none, end: none, why: no-working-endpoints}}}
      workloads:
        web: {minWorkingPods: 2, allPodsFrom: 5m41s100ms, allPodsTo: 6m10s100ms, runsOn: {end: [node-a1, node-a2, node-a2]}}
        shop: {minWorkingPods: 0, allPodsTo: never, blockedBy: {duringOutage: volume-node-affinity-conflict, end: volume-node-affinity-conflict}}
        db: {minWorkingPods: 2}
      volumes: {pv-3: {storageBackend: store-b, storageDown: true}}
      steps: [repair-storage]
      taints: []

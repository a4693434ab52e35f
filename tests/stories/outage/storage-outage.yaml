# On Linux, I/O that is blocked on a file server resumes when the server responds again.
title: When storage fails, pods hang but stay Running
model: outage
given: {example: two-sites}
steps:
  - simulate-outage: {domains: [store-a], duration: 15m}
    expect:
      writes: {duringOutage: true, to: 0s}
      loadBalancers: {lb-a: {web: {duringOutage: all}, db: {duringOutage: none, end: all, why: storage-down}}}
      workloads: {db: {minWorkingPods: 0, runsOn: {duringOutage: [node-a1, node-a2]}, blockedBy: {duringOutage: absent}}, web: {minWorkingPods: 3}}
      volumes: {pv-1: {storageDown: true}, pv-3: {storageDown: false}}
      steps: [repair-storage]

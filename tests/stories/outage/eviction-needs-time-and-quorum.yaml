# The Ready condition becomes Unknown after 50 s, and pods tolerate that for 300 s. Neither happens
# while etcd rejects writes.
title: Pods are evicted in a 15-minute outage, but not in a 1-minute outage or without quorum
model: outage
given: {example: two-sites}
steps:
  - simulate-outage: {domains: [node-a1], duration: 1m}
    expect:
      workloads: {web: {runsOn: {end: [node-a1, node-a2, node-b1]}, blockedBy: {duringOutage: taint-tolerated}}, wiki: {runsOn: {end: [node-a1]}}}
  - simulate-outage: {domains: [node-a1], duration: 15m}
    expect:
      workloads: {web: {runsOn: {end: [node-a2, node-b1, node-a2]}}, wiki: {runsOn: {end: [node-a2]}}}
  - simulate-outage: {domains: [rack-a1], duration: 15m}
    expect:
      writes: {duringOutage: false}
      loadBalancers: {lb-a: {web: {first: some, duringOutage: some, end: all, why: stale-endpoints}}}
      workloads: {web: {runsOn: {end: [node-a1, node-a2, node-b1]}, blockedBy: {duringOutage: api-not-writable}}, wiki: {runsOn: {end: [node-a1]}}}
      steps: [wait-for-quorum]

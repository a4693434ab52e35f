# yaml-language-server: $schema=../../../docs/story.schema.json
# Quorum cases T7 and T8: the outcome depends on the power cabling.
title:
  ja: 電源系統 B だけの停止は影響がなく、両系統が止まると拠点 A が停止する
  en: Losing feed B has no effect; losing both feeds takes site A down
model: blackout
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

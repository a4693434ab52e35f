# yaml-language-server: $schema=../../../docs/story.schema.json
# The load balancer is a separate failure domain. When all zones are down, no pods are evicted.
title:
  ja: クォーラムはあるがサービスは停止する
  en: etcd has quorum but the service is down
model: blackout
given: {town: two-sites}
steps:
  - lose: {domains: [lb-a], lasts: 15m}
    expect:
      writes: {dark: true, to: 0s}
      apiServers: {cp-1: {dark: true}, cp-2: {dark: true}, cp-3: {dark: true}}
      doors:
        lb-a:
          web: {first: none, dark: none, end: all, why: balancer-down}
          db: {dark: none, end: all}
          shop: {dark: none, end: all}
      workloads: {web: {least: 3, runsOn: {end: [node-a1, node-a2, node-b1]}}, wiki: {least: 1}}
      volumes: {pv-1: {risk: {dark: held, end: none}}}
      steps: [another-door, leave-alone, leave-alone, leave-alone]
      taints: []

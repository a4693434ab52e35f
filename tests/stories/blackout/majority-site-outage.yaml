# yaml-language-server: $schema=../../../docs/story.schema.json
# Quorum case T2: the site returns with its data, so waiting is enough.
title:
  ja: 投票メンバーが 2 台ある拠点が 15 分間停止する
  en: The site with two voting members is down for 15 minutes
model: blackout
given: {town: two-sites}
steps:
  - lose: {domains: [site-a], lasts: 15m}
    expect:
      writes: {dark: false, from: 15m10s}
      doors: {lb-a: {web: {dark: none, end: all, why: balancer-down}}}
      workloads:
        # No writes were possible, so no pods were evicted and all of them restart on their old
        # nodes.
        web: {least: 1, runsOn: {dark: [node-b1], end: [node-a1, node-a2, node-b1]}, waitsFor: {dark: no-writes, end: absent}}
        db: {least: 0, runsOn: {dark: [], end: [node-a1, node-a2]}}
        shop: {least: 1, allTo: 0s}
      volumes: {pv-1: {store: store-a, risk: {dark: store-down, end: none}}, pv-3: {risk: {dark: none}}}
      sessions:
        session-1: {node: node-a1, standing: {dark: unwritten, end: resumable}}
        session-3: {node: node-b1, standing: {dark: hangs, end: works}}
      steps: [wait-for-quorum, another-door, mend-store]

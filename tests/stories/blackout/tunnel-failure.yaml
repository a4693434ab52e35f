# yaml-language-server: $schema=../../../docs/story.schema.json
# Quorum case T4: all three voting members are up, two of them at site A. Site B keeps running but
# is unreachable.
title:
  ja: トンネルだけが切れると、もう一方の拠点は到達不能のまま動き続ける
  en: When only the tunnel fails, the other site keeps running but is unreachable
model: blackout
given: {town: two-sites}
steps:
  - lose: {domains: [vpn], lasts: 15m}
    expect:
      writes: {dark: true, to: 0s}
      apiServers: {cp-2: {dark: true}, cp-3: {dark: false, end: true}}
      doors: {lb-a: {web: {first: some, dark: all, end: all}, shop: {first: none, dark: none, end: all, why: no-way}}}
      workloads:
        # Site A has three pods by then, and a fourth process still runs at site B.
        web: {least: 3, runsOn: {dark: [node-a1, node-a2, node-b1, node-a2], end: [node-a1, node-a2, node-a2]}}
        shop: {runsOn: {dark: [node-b1], end: [node-b1]}, waitsFor: {dark: volume-affinity}}
      volumes: {pv-3: {attached: {dark: [node-b1]}, risk: {dark: held, end: none}}}
      sessions: {session-3: {standing: {dark: hangs, end: works}}}
      steps: [leave-alone]

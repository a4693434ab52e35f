# yaml-language-server: $schema=../../../docs/story.schema.json
# web is rescheduled when its toleration expires. A zonal volume cannot leave its zone.
title:
  ja: 投票メンバーが 1 台の拠点が停止すると、ボリュームを持つ Pod だけが復旧しない
  en: When the site with one voting member fails, only the pod with a volume stays down
model: blackout
given: {town: two-sites}
steps:
  - lose: {domains: [site-b]}
    expect:
      writes: {dark: true, to: 0s}
      apiServers: {cp-1: {dark: true}, cp-3: {dark: false}}
      doors: {lb-a: {web: {first: some, dark: all}, shop: {first: none, end: none, why: nobody-answers}}}
      workloads:
        web: {least: 2, allFrom: 5m41s100ms, allTo: 6m10s100ms, runsOn: {end: [node-a1, node-a2, node-a2]}}
        shop: {least: 0, oneTo: never, waitsFor: {dark: volume-affinity, end: volume-affinity}}
        db: {least: 2}
      volumes: {pv-3: {store: store-b, risk: {end: store-down}}}
      sessions: {session-3: {standing: {dark: after-fencing}, why: {dark: node-silent}}}
      steps: [taint, mend-store]
      taints: [node-b1]

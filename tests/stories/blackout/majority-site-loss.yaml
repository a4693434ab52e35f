# yaml-language-server: $schema=../../../docs/story.schema.json
# In a 2+1 layout, destroying site A loses the writes that only its two members had.
title:
  ja: 投票メンバーが 2 台ある拠点が復旧しない
  en: The site with two voting members is lost permanently
model: blackout
given: {town: two-sites}
steps:
  - lose: {domains: [site-a]}
    expect:
      writes: {dark: false, from: never, to: never}
      workloads:
        web: {least: 1, oneTo: 0s, allTo: never, runsOn: {end: [node-b1]}}
        db: {least: 0, oneFrom: never}
      volumes: {pv-1: {attached: {end: [node-a1]}, risk: {end: store-down}}}
      sessions: {session-2: {standing: {end: unwritten}}}
      steps: [restore-quorum, another-door, mend-store]

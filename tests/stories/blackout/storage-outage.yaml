# yaml-language-server: $schema=../../../docs/story.schema.json
# On Linux, I/O that is blocked on a file server resumes when the server responds again.
title:
  ja: ストレージが停止すると、Pod は Running のままハングする
  en: When storage fails, pods hang but stay Running
model: blackout
given: {town: two-sites}
steps:
  - lose: {domains: [store-a], lasts: 15m}
    expect:
      writes: {dark: true, to: 0s}
      doors: {lb-a: {web: {dark: all}, db: {dark: none, end: all, why: store-down}}}
      workloads: {db: {least: 0, runsOn: {dark: [node-a1, node-a2]}, waitsFor: {dark: absent}}, web: {least: 3}}
      volumes: {pv-1: {risk: {dark: store-down, end: none}}, pv-3: {risk: {dark: none}}}
      sessions: {session-2: {standing: {dark: hangs, end: works}}, session-3: {standing: {dark: hangs}}}
      steps: [mend-store]

# yaml-language-server: $schema=../../../docs/story.schema.json
# Running pods keep running. Nothing is scheduled, evicted or removed from an endpoint list.
title:
  ja: クォーラムを失ってもサービスは続く
  en: The service stays up without quorum
model: blackout
given: {town: two-sites}
steps:
  - lose: {domains: [hv-a]}
    expect:
      outcome: ok
      writes: {dark: false, from: never, to: never}
      apiServers: {cp-1: {dark: false}, cp-3: {dark: false, end: false}}
      doors: {lb-a: {web: {first: all, end: all}, db: {end: all}}}
      workloads: {web: {least: 3, allTo: 0s}, db: {least: 2}}
      volumes: {pv-1: {risk: {dark: none, end: none}}}
      sessions: {session-1: {standing: {dark: works, end: works}}}
      steps: [restore-quorum]

# yaml-language-server: $schema=../../../docs/story.schema.json
# The Ready condition becomes Unknown after 50 s, and pods tolerate that for 300 s. Neither happens
# while etcd rejects writes.
title:
  ja: 1 分の障害では退避されず、15 分なら退避されるが、クォーラムがなければ退避されない
  en: Pods are evicted in a 15-minute outage, but not in a 1-minute outage or without quorum
model: blackout
given: {town: two-sites}
steps:
  - lose: {domains: [node-a1], lasts: 1m}
    expect:
      workloads: {web: {runsOn: {end: [node-a1, node-a2, node-b1]}, waitsFor: {dark: tolerated}}, wiki: {runsOn: {end: [node-a1]}}}
      sessions: {session-1: {standing: {dark: after-fencing, end: resumable}}}
  - lose: {domains: [node-a1], lasts: 15m}
    expect:
      workloads: {web: {runsOn: {end: [node-a2, node-b1, node-a2]}}, wiki: {runsOn: {end: [node-a2]}}}
  - lose: {domains: [rack-a1], lasts: 15m}
    expect:
      writes: {dark: false}
      doors: {lb-a: {web: {first: some, dark: some, end: all, why: stale-endpoints}}}
      workloads: {web: {runsOn: {end: [node-a1, node-a2, node-b1]}, waitsFor: {dark: no-writes}}, wiki: {runsOn: {end: [node-a1]}}}
      steps: [wait-for-quorum]

# yaml-language-server: $schema=../../../docs/story.schema.json
# With one voting member at each of three sites, etcd survives the loss of any site. The files are
# not replicated.
title:
  ja: 3 拠点なら書き込みは続くが、ファイルの場所は変わらない
  en: With three sites, writes continue but the files do not move
model: blackout
given: {town: three-sites}
steps:
  - lose: {domains: [hv-a]}
    expect: {writes: {dark: true}, steps: []}
  - lose: {domains: [site-c]}
    expect: {writes: {dark: true, to: 0s}, workloads: {web: {least: 3}}}
  - lose: {domains: [site-a]}
    expect:
      writes: {dark: true}
      doors: {lb-a: {web: {dark: none}}, lb-b: {web: {first: some, dark: all}, shop: {dark: all}, db: {dark: none, why: nobody-answers}}}
      workloads:
        web: {least: 1, runsOn: {end: [node-b1, node-b1, node-b1]}}
        db: {least: 0, allTo: never}
        wiki: {least: 0, waitsFor: {end: volume-affinity}}
      sessions: {session-1: {standing: {dark: blocked}, why: {dark: storage-unreachable}}}
      steps: [mend-store]
  - lose: {domains: [lb-a], lasts: 15m}
    expect:
      writes: {to: 0s}
      doors: {lb-a: {web: {dark: none}}, lb-b: {web: {dark: all}, db: {dark: all}}}
      steps: []

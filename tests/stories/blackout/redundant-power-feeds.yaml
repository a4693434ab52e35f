# yaml-language-server: $schema=../../../docs/story.schema.json
# Quorum cases T7 and T8: the outcome depends on the power cabling.
title:
  ja: 電源系統 B だけの停止は影響がなく、両系統が止まると拠点 A が停止する
  en: Losing feed B has no effect; losing both feeds takes site A down
model: blackout
given: {town: two-sites}
steps:
  - lose: {domains: [power-b]}
    expect: {writes: {to: 0s}, workloads: {web: {least: 3}, db: {least: 2}}, steps: []}
  - lose: {domains: [power-a]}
    expect: {writes: {dark: false}, workloads: {web: {least: 2}}, doors: {lb-a: {web: {dark: some}}}}
  - lose: {domains: [power-a, power-b]}
    expect:
      writes: {dark: false}
      doors: {lb-a: {shop: {dark: none, why: balancer-down}}}
      workloads: {web: {least: 1}}

# yaml-language-server: $schema=../../../docs/story.schema.json
# Neither a StatefulSet nor a Deployment with a single-node volume recovers without action.
title:
  ja: ノードが復旧しないと、ボリュームを持つ Pod には手動の対応が必要になる
  en: When a node is lost permanently, pods with volumes need manual recovery
model: blackout
given: {town: two-sites}
steps:
  - lose: {domains: [node-a1]}
    expect:
      writes: {dark: true}
      doors: {lb-a: {web: {first: some, end: all}, db: {first: some, dark: all}, wiki: {end: none, why: nobody-answers}}}
      workloads:
        web: {least: 2, runsOn: {end: [node-a2, node-b1, node-a2]}}
        db: {least: 1, allFrom: never, waitsFor: {end: unconfirmed-end}}
        wiki: {least: 0, oneFrom: never, waitsFor: {end: unconfirmed-end}}
      volumes: {pv-1: {attached: {end: [node-a1]}, risk: {end: held}}}
      sessions: {session-1: {standing: {end: after-fencing}}}
      steps: [taint]
      taints: [node-a1]

# yaml-language-server: $schema=../../../docs/story.schema.json
# The kubelets reach the API servers without a load balancer. There is one site and one switch.
title:
  ja: 独自のクラスター構成
  en: A custom cluster
model: blackout
given:
  domains:
    - {name: room, kind: site}
    - {name: annex, kind: site}
    - {name: switch-1, kind: switch}
    - {name: fibre, kind: link}
  machines:
    - {name: cp-1, part: control, needs: [[room], [switch-1]]}
    - {name: cp-2, part: control, needs: [[room], [switch-1]]}
    - {name: cp-3, part: control, needs: [[annex]]}
    - {name: worker-1, part: node, needs: [[room]]}
    - {name: worker-2, part: node, needs: [[annex]]}
  links:
    - {domains: [room, annex], needs: [[fibre]], roundTrip: 2ms}
  works:
    - {name: mail, kind: StatefulSet, disk: true}
    - {name: site, replicas: 2}
steps:
  - lose: {domains: [cellar]}
    expect: {outcome: unknown-domain}
    because: unknown-domain
  - lose: {domains: []}
    expect: {outcome: nothing-lost}
    because: nothing-lost
  - lose: {domains: [switch-1]}
    expect: {writes: {dark: false}, workloads: {mail: {least: 1}, site: {least: 2}}, doors: {}}
  - lose: {domains: [worker-1, fibre], lasts: 10m}
    expect:
      writes: {dark: true}
      apiServers: {cp-3: {dark: false, end: true}}
      workloads: {mail: {least: 0, runsOn: {end: [worker-1]}}}

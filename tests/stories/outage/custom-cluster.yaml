# The kubelets reach the API servers without a load balancer. There is one site and one switch.
title: A custom cluster
model: outage
given:
  domains:
    - {name: room, kind: site}
    - {name: annex, kind: site}
    - {name: switch-1, kind: switch}
    - {name: fibre, kind: link}
  machines:
    - {name: cp-1, role: control-plane, needs: [[room], [switch-1]]}
    - {name: cp-2, role: control-plane, needs: [[room], [switch-1]]}
    - {name: cp-3, role: control-plane, needs: [[annex]]}
    - {name: worker-1, role: node, needs: [[room]]}
    - {name: worker-2, role: node, needs: [[annex]]}
  links:
    - {domains: [room, annex], needs: [[fibre]], roundTrip: 2ms}
  workloads:
    - {name: mail, kind: StatefulSet, hasVolume: true}
    - {name: site, replicas: 2}
steps:
  - simulate-outage: {domains: [cellar]}
    expect: {outcome: unknown-domain}
    because: unknown-domain
  - simulate-outage: {domains: []}
    expect: {outcome: no-failed-domains}
    because: no-failed-domains
  - simulate-outage: {domains: [switch-1]}
    expect: {writes: {duringOutage: false}, workloads: {mail: {minWorkingPods: 1}, site: {minWorkingPods: 2}}, loadBalancers: {}}
  - simulate-outage: {domains: [worker-1, fibre], duration: 10m}
    expect:
      writes: {duringOutage: true}
      apiServers: {cp-3: {duringOutage: false, end: true}}
      workloads: {mail: {minWorkingPods: 0, runsOn: {end: [worker-1]}}}

# Report R66, six voting members: half are left, and etcd is unavailable.
title: Three of six members cannot accept writes
model: quorum
given:
  domains:
    - {name: host-1, kind: host}
    - {name: host-2, kind: host}
    - {name: host-3, kind: host}
    - {name: host-4, kind: host}
    - {name: host-5, kind: host}
    - {name: host-6, kind: host}
  members:
    - {name: m1, needs: [[host-1]]}
    - {name: m2, needs: [[host-2]]}
    - {name: m3, needs: [[host-3]]}
    - {name: m4, needs: [[host-4]]}
    - {name: m5, needs: [[host-5]]}
    - {name: m6, needs: [[host-6]]}
steps:
  - fail: {domains: [host-6, host-5]}
    expect: {leader: m1, failureTolerance: 0}
  - fail: {domains: [host-4]}
    expect: {leader: absent, possibleLeaders: []}

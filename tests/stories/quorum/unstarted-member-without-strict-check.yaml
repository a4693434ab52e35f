# Without --strict-reconfig-check, the unstarted member counts toward quorum and cannot be removed.
title: Without the strict check, a member that never starts breaks quorum
model: quorum
given:
  domains:
    - {name: host-1, kind: host}
    - {name: host-2, kind: host}
    - {name: host-3, kind: host}
  members:
    - {name: m1, needs: [[host-1]]}
    - {name: m2, needs: [[host-2]]}
    - {name: m3, needs: [[host-3]]}
  settings: {strictReconfigCheck: false}
steps:
  - fail: {domains: [host-3]}
  - add-member: {name: m4, needs: [[host-1]]}
    expect: {outcome: ok, leader: absent}
  - remove-member: {member: m4}
    expect: {outcome: no-leader}
  - start: {member: m4}
    expect: {leader: m1}

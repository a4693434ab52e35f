# The errors for unknown names.
title: Members and domains that do not exist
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
steps:
  - fail: {domains: [hall-9]}
    expect: {outcome: unknown-domain}
  - move-leader: {member: m9}
    expect: {outcome: unknown-member}
  - move-leader: {member: m1}
    expect: {outcome: ok, leader: m1}

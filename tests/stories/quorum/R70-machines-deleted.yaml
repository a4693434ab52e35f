# Report R70, first attempt: two of three machines are destroyed at once.
title: After two of three machines are deleted at once, the survivor needs a forced recovery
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
  - write: {via: m1}
  - fail: {domains: [host-2, host-3]}
    expect: {leader: absent}
  - lose-disk: {member: m2}
  - lose-disk: {member: m3}
  - remove-member: {member: m2}
    expect: {outcome: no-leader}
  - force-new-cluster: {member: m1}
    expect: {outcome: ok, leader: m1, acknowledgedWrites: 1, splitBrainLeaders: []}

# Report R70, the second run: each member is removed before its machine.
title: Removing members first shrinks a cluster from three to one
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
  - remove-member: {member: m3}
    expect: {outcome: ok, failureTolerance: 0}
  - fail: {domains: [host-3]}
    expect: {leader: m1}
  - remove-member: {member: m2}
    expect: {outcome: ok}
  - fail: {domains: [host-2]}
    expect: {leader: m1}
  - write: {via: m1}
    expect: {outcome: ok}

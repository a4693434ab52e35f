# Members are removed one at a time until one is left.
title: The last voting member cannot be removed
model: quorum
given:
  domains:
    - {name: host-1, kind: host}
    - {name: host-2, kind: host}
    - {name: host-3, kind: host}
  members:
    - {name: m1, needs: [[host-1]]}
    - {name: m2, needs: [[host-2]]}
    - {name: m3, needs: [[host-3]], learner: true}
steps:
  - force-new-cluster: {member: m3}
    expect: {outcome: not-a-voter}
  - add-member: {name: m4, needs: [[host-1]]}
    as: phantom
    expect: {outcome: ok, failureTolerance: 0}
  - remove-member: {member: m2}
    expect: {outcome: not-enough-started-members}
    because: not-enough-started-members
  - remove-member: {member: phantom}
    expect: {outcome: ok}
  - remove-member: {member: m2}
    expect: {outcome: ok, leader: m1}
  - remove-member: {member: m1}
    expect: {outcome: not-enough-started-members}
because: not-enough-started-members

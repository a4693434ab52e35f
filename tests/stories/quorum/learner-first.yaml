# This is how kubeadm adds a member.
title: A member joins as a learner and is promoted once it has caught up
model: quorum
given:
  domains:
    - {name: host-1, kind: host}
    - {name: host-2, kind: host}
    - {name: host-3, kind: host}
    - {name: host-4, kind: host}
  members:
    - {name: m1, needs: [[host-1]]}
    - {name: m2, needs: [[host-2]]}
    - {name: m3, needs: [[host-3]]}
    - {name: m4, needs: [[host-4]], learner: true}
steps:
  - write: {via: m4}
    expect: {outcome: learner-only-reads, members: {m4: {role: learner, serializable: true, linearizable: false}}}
  - add-member: {name: m5, needs: [[host-1]], learner: true}
    expect: {outcome: too-many-learners}
  - promote: {member: m2}
    expect: {outcome: not-a-learner}
  - promote: {member: m4}
    expect: {outcome: ok, failureTolerance: 1, members: {m4: {role: voter, writes: true}}}
because: a learner does not vote, and four voting members tolerate no more failures than three

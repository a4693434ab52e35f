# A learner that never started does not have the log.
title: A learner that never started cannot be promoted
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
  - add-member: {name: m4, needs: [[host-1]], learner: true}
    expect: {leader: m1, failureTolerance: 1}
  - promote: {member: m4}
    expect: {outcome: learner-not-ready}
  - start: {member: m4}
  - promote: {member: m4}
    expect: {outcome: ok}
because: learner-not-ready

# Report R66, four voting members: one can fail, as with three. A second failure loses quorum.
title: Four voting members tolerate one failure, the same as three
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
    - {name: m4, needs: [[host-4]]}
steps:
  - fail: {domains: [host-4]}
    expect: {leader: m1, failureTolerance: 0}
  - fail: {domains: [host-3]}
    expect: {leader: absent}

# As in real etcd: after `member add`, a single-member cluster has no quorum until the new member
# starts (see the unstarted-no-quorum outputs).
title: After a second member is added, writes stop until it starts
model: quorum
given:
  domains:
    - {name: host-1, kind: host}
    - {name: host-2, kind: host}
  members:
    - {name: m1, needs: [[host-1]]}
steps:
  - add-member: {name: m2, needs: [[host-2]]}
    expect: {leader: absent}
  - write: {via: m1}
    expect: {outcome: no-leader}
  - start: {member: m2}
    expect: {leader: m1, members: {m2: {writes: true}}}

# Four voting members. The leader replicates an entry to one member and fails, and the hub lacks
# that entry. etcd's raft library was stuck in 20 of 20 runs.
title: A member that reaches a quorum is not elected if its log is stale
model: quorum
given:
  domains:
    - {name: host-1, kind: host}
    - {name: host-2, kind: host}
    - {name: host-3, kind: host}
    - {name: host-4, kind: host}
    - {name: cut-13, kind: link}
  members:
    - {name: m1, needs: [[host-1]]}
    - {name: m2, needs: [[host-2]]}
    - {name: m3, needs: [[host-3]]}
    - {name: m4, needs: [[host-4]]}
  links:
    - {members: [m1, m3], needs: [[cut-13]]}
  leader: m4
steps:
  - write: {via: m4, replicateTo: [m1]}
    expect: {outcome: ok, acknowledgedWrites: 0}
  - fail: {domains: [host-4, cut-13]}
    expect: {leader: absent, possibleLeaders: [m2]}
  - repair: {domains: [cut-13]}
    expect: {leader: m1, writePause: quorum-restored, acknowledgedWrites: 1}

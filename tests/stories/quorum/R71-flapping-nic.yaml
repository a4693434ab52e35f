# Report R71, first case: the leader's network interface goes down and up. After one election, the
# old leader rejoins as a follower.
title: A flapping NIC on the leader causes only one election
model: quorum
given:
  domains:
    - {name: card-1, kind: switch}
  members:
    - {name: m1, needs: []}
    - {name: m2, needs: []}
    - {name: m3, needs: []}
    - {name: m4, needs: []}
    - {name: m5, needs: []}
  links:
    - {members: [m1, m2], needs: [[card-1]]}
    - {members: [m1, m3], needs: [[card-1]]}
    - {members: [m1, m4], needs: [[card-1]]}
    - {members: [m1, m5], needs: [[card-1]]}
steps:
  - fail: {domains: [card-1]}
    expect: {leader: m2, writePause: free, outage: {earliest: {from: 500ms, to: 1s}, typical: {from: 1s, to: 2s}}}
  - repair: {domains: [card-1]}
    expect: {leader: m2, writePause: kept}
  - fail: {domains: [card-1]}
    expect: {leader: m2, writePause: kept, members: {m1: {writes: false, stale: true}}}
  - repair: {domains: [card-1]}
    expect: {leader: m2, writePause: kept, members: {m1: {writes: true}}}

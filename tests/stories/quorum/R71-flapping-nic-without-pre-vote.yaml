# Report R71, first case, on an old version without pre-vote.
title: Without pre-vote, a flapping NIC deposes the leader each time it recovers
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
  settings: {preVote: false}
steps:
  - fail: {domains: [card-1]}
    expect: {leader: m2, writePause: free}
  - repair: {domains: [card-1]}
    expect: {writePause: disrupted}
  - move-leader: {member: m2}
  - fail: {domains: [card-1]}
    expect: {leader: m2, writePause: kept}
  - repair: {domains: [card-1]}
    expect: {writePause: disrupted}

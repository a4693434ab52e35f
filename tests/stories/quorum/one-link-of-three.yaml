# Case T14: the link between two of three sites fails. Leadership does not flap, and messages are
# not relayed.
title: When one of three links fails, only the site that cannot reach the leader loses writes
model: quorum
given:
  domains:
    - {name: a, kind: site}
    - {name: b, kind: site}
    - {name: c, kind: site}
    - {name: line-ab, kind: link}
    - {name: line-ac, kind: link}
    - {name: line-bc, kind: link}
  members:
    - {name: m1, needs: [[a]]}
    - {name: m2, needs: [[b]]}
    - {name: m3, needs: [[c]]}
  links:
    - {domains: [a, b], needs: [[line-ab]]}
    - {domains: [a, c], needs: [[line-ac]]}
    - {domains: [b, c], needs: [[line-bc]]}
steps:
  - fail: {domains: [line-ab]}
    expect:
      writePause: kept
      possibleLeaders: [m1, m2, m3]
      members: {m1: {writes: true}, m2: {writes: false, stale: true}, m3: {writes: true}}
  - move-leader: {member: m2}
    expect: {outcome: leader-unreachable}
  - move-leader: {member: m3}
    expect:
      leader: m3
      members: {m1: {writes: true}, m2: {writes: true}}

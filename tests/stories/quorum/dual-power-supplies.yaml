# Case T7: three hosts with two power cords each. The outcome depends on the cabling, not on the
# number of machines.
title: Hosts with two power cords survive the loss of one feed
model: quorum
given:
  domains:
    - {name: pdu-a, kind: power}
    - {name: pdu-b, kind: power}
  members:
    - {name: m1, needs: [[pdu-a, pdu-b]]}
    - {name: m2, needs: [[pdu-a, pdu-b]]}
    - {name: m3, needs: [[pdu-a, pdu-b]]}
steps:
  - fail: {domains: [pdu-a]}
    expect:
      leader: m1
      possibleLeaders: [m1, m2, m3]
      singlePointsOfFailure: [pdu-b]
  - repair: {domains: [pdu-a]}
    expect: {singlePointsOfFailure: [], fatalPairs: [[pdu-a, pdu-b]]}

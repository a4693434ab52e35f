# Case T7: three hosts with two power cords each. The outcome depends on the cabling, not on the
# number of machines.
title:
  ja: 電源コードが二本あれば、系統を一つ失っても全部動く
  en: Hosts with two power cords survive the loss of one feed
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
      singlePoints: [pdu-b]
  - repair: {domains: [pdu-a]}
    expect: {singlePoints: [], fatalPairs: [[pdu-a, pdu-b]]}

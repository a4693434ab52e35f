# Case T15: a 2+1 layout with a learner at a third site. The site with two voting members is lost.
title: A learner at a third site does not keep the quorum
model: quorum
given:
  domains:
    - {name: a, kind: site}
    - {name: b, kind: site}
    - {name: c, kind: site}
  members:
    - {name: m1, needs: [[a]]}
    - {name: m2, needs: [[a]]}
    - {name: m3, needs: [[b]]}
    - {name: m4, needs: [[c]], learner: true}
steps:
  - fail: {domains: [a]}
    expect: {leader: absent}
expect:
  members: {m3: {serializable: true, writes: false}, m4: {role: learner, serializable: true, writes: false}}

title: If the leader is in site B, no write is lost with site A
model: quorum
given:
  domains: [{name: site-a, kind: site}, {name: site-b, kind: site}]
  members:
    - {name: m1, needs: [[site-a]]}
    - {name: m2, needs: [[site-a]]}
    - {name: m3, needs: [[site-b]]}
steps:
  - move-leader: {member: m3}
    expect: {outcome: ok}
  - write: {via: m3, replicateTo: [m1]}
  - fail: {domains: [site-a]}
    expect: {members: {m3: {acknowledgedWrites: 1}}}

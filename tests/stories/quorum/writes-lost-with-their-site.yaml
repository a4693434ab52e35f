title: Writes that were replicated only within site A are lost when that site fails
model: quorum
given:
  domains: [{name: site-a, kind: site}, {name: site-b, kind: site}]
  members:
    - {name: m1, needs: [[site-a]]}
    - {name: m2, needs: [[site-a]]}
    - {name: m3, needs: [[site-b]]}
steps:
  - write: {via: m1}
  - write: {via: m1, replicateTo: [m2]}
  - write: {via: m1, replicateTo: [m2]}
  - fail: {domains: [site-a]}
  - write: {via: m3}
    expect: {outcome: no-leader, acknowledgedWrites: 3, members: {m3: {acknowledgedWrites: 1}}}

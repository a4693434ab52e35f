# Report R63: five members, three in site-1, two in site-2.
title: 'Five members at two sites: writes stop when the site with three fails'
model: quorum
given:
  domains:
    - {name: site-1, kind: site}
    - {name: site-2, kind: site}
    - {name: wan, kind: link}
  members:
    - {name: m1, needs: [[site-1]]}
    - {name: m2, needs: [[site-1]]}
    - {name: m3, needs: [[site-1]]}
    - {name: m4, needs: [[site-2]]}
    - {name: m5, needs: [[site-2]]}
  links:
    - {domains: [site-1, site-2], needs: [[wan]]}
steps:
  - fail: {domains: [site-2]}
    expect: {leader: m1, failureTolerance: 0}
  - write: {via: m1}
    expect: {outcome: ok}
  - repair: {domains: [site-2]}
    expect: {singlePointsOfFailure: [site-1]}
  - fail: {domains: [site-1]}
    expect:
      leader: absent
      members: {m4: {writes: false, linearizable: false, serializable: true}}
  - write: {via: m4}
    expect: {outcome: no-leader}
expect:
  siteChange: {moved: 1, added: 0, removed: 0, newDomains: 1}

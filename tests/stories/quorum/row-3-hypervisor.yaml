# Row 3 of the article's table (case T3): two voting members share a hypervisor.
title: Losing a hypervisor with two voting members is as bad as losing the site
model: quorum
given:
  domains:
    - {name: site-a, kind: site}
    - {name: site-b, kind: site}
    - {name: vpn, kind: link}
    - {name: hv-x, kind: host}
    - {name: hv-y, kind: host}
  members:
    - {name: m1, needs: [[hv-x], [site-a]]}
    - {name: m2, needs: [[hv-x], [site-a]]}
    - {name: m3, needs: [[hv-y], [site-b]]}
  links:
    - {domains: [site-a, site-b], needs: [[vpn]]}
steps:
  - repair: {domains: [hv-x]}
    expect:
      outcome: ok
      singlePointsOfFailure: [site-a, hv-x]
      domains: {hv-x: {voters: 2}, hv-y: {voters: 1, failed: false}}
  - fail: {domains: [hv-x]}
    expect:
      leader: absent
      members: {m3: {serializable: true, writes: false}}
expect:
  possibleLeaders: []

# Row 1 of the article's table (case T1): the site with one voting member is lost.
title: Without site B, writes continue but no further failure is tolerated
model: quorum
given:
  domains:
    - {name: site-a, kind: site}
    - {name: site-b, kind: site}
    - {name: vpn, kind: link}
    - {name: host-1, kind: host}
    - {name: host-2, kind: host}
    - {name: host-3, kind: host}
  members:
    - {name: m1, needs: [[host-1], [site-a]]}
    - {name: m2, needs: [[host-2], [site-a]]}
    - {name: m3, needs: [[host-3], [site-b]]}
  links:
    - {domains: [site-a, site-b], needs: [[vpn]], roundTrip: 20ms}
steps:
  - fail: {domains: [site-b]}
    expect:
      leader: m1
      writePause: kept
      failureTolerance: 0
      singlePointsOfFailure: [site-a, host-1, host-2]
      members:
        m1: {writes: true}
        m3: {up: false, serializable: false}
  - write: {via: m2}
    expect: {outcome: ok}
  - write: {via: m3}
    expect: {outcome: member-down}
expect:
  acknowledgedWrites: 1
  siteChange: {moved: 1, newDomains: 1, added: 0, removed: 0, transitDomains: []}

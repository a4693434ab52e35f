# Row 2 of the article's table (case T2): the site with two voting members is lost.
title: Without site A, the remaining member cannot accept writes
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
  - write: {via: m3}
  - fail: {domains: [site-a]}
    expect:
      leader: absent
      writePause: absent
      outage: {earliest: never, latest: never}
      members:
        m3: {up: true, writes: false, linearizable: false, serializable: true, stale: true}
      apiServers:
        m3: {up: true, serving: false}
      availableFunctions: [running-pods, container-restarts, existing-services]
  - write: {via: m3}
    expect: {outcome: no-leader}
    because: no-leader
  # Power returns. No data was lost and no action is needed.
  - repair: {domains: [site-a]}
    expect: {leader: m1, writePause: quorum-restored}
expect:
  acknowledgedWrites: 1
  members: {m1: {acknowledgedWrites: 1}, m3: {writes: true, stale: false}}
because: no-leader

# Row 4 of the article's table (case T4): the VPN fails while the leader is at the site with one
# member.
title: When only the VPN fails, all three members are up but only one side can write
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
  leader: m3
steps:
  - fail: {domains: [vpn]}
    expect:
      leader: m1
      writePause: free
      outage: {earliest: 800ms, typical: {from: 1s, to: 2s}, latest: 4s}
      possibleLeaders: [m1, m2]
      members:
        m1: {writes: true, stale: false}
        m2: {writes: true}
        m3: {up: true, writes: false, serializable: true, stale: true}
      apiServers: {m1: {serving: true}, m2: {serving: true}, m3: {serving: false}}
  - write: {via: m3}
    expect: {outcome: leader-unreachable}
    because: leader-unreachable
  # With pre-vote, the leader does not change when the partition heals.
  - repair: {domains: [vpn]}
    expect: {leader: m1, writePause: kept}
expect:
  members: {m3: {writes: true}}

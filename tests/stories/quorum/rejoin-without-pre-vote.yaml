# Measured on etcd 3.4 without --pre-vote: healing the partition changed the leader in 12 of 12
# runs.
title: Without pre-vote, the leader is deposed when the link recovers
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
  settings: {preVote: false}
steps:
  - fail: {domains: [vpn]}
    expect: {leader: m1, writePause: kept}
  - repair: {domains: [vpn]}
    expect:
      writePause: disrupted
      outage: {latest: {from: 4s, to: 5s}}

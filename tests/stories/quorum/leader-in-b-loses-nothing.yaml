# A forced recovery with the leader at site B. Every write crossed the tunnel, so none is lost.
title: With the leader at site B, no writes are lost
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
  - write: {via: m1, replicateTo: [m1]}
  - fail: {domains: [site-a]}
  - force-new-cluster: {member: m3}
expect:
  acknowledgedWrites: 1
  members: {m3: {acknowledgedWrites: 1}}

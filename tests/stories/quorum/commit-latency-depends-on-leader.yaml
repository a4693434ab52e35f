# The article says that every commit crosses the link. That holds only when the leader is at the
# site with one member.
title: The leader's location decides whether a commit crosses the link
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
  - write: {via: m1}
    expect: {commitLatency: 0s}
  - move-leader: {member: m3}
    expect: {outcome: ok, leader: m3, commitLatency: 20ms}

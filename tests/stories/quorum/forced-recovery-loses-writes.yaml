# Site A is destroyed, and the member at site B is forced to form a new cluster. It lacks the writes
# that it had not received yet.
title: When site A is destroyed, committed writes that only A had are lost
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
  # The tunnel is slow, so site A commits the next two writes alone.
  - write: {via: m1, replicateTo: [m2]}
  - write: {via: m1, replicateTo: [m2]}
    expect: {acknowledgedWrites: 3, members: {m3: {acknowledgedWrites: 1}}}
  - fail: {domains: [site-a]}
  - force-new-cluster: {member: m3}
    expect: {outcome: ok, leader: m3, acknowledgedWrites: 1, splitBrainLeaders: [], members: {m1: absent}}
  # Site A had only lost power. Now two clusters accept writes (split brain).
  - repair: {domains: [site-a]}
    expect: {splitBrainLeaders: [m1, m2], leader: m3}

# Report R71, second case: two sites with a 100 ms round trip. A steady link is stable. An
# interruption longer than the timeout causes an election only if it isolates the leader. Short
# interruptions are not covered because the model has no clock.
title: A slow tunnel is tolerated, and a long interruption replaces only an isolated leader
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
    - {domains: [site-a, site-b], needs: [[vpn]], roundTrip: 100ms}
  leader: m3
steps:
  - write: {via: m3}
    expect: {outcome: ok, commitLatency: 100ms}
  - fail: {domains: [vpn]}
    expect: {leader: m1, writePause: free}
  - repair: {domains: [vpn]}
    expect: {leader: m1, writePause: kept}
  - fail: {domains: [vpn]}
    expect: {leader: m1, writePause: kept}

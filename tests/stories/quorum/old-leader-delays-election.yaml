# Four members form a star around m2, and a leaf is the leader. m2 still receives its heartbeats, so
# the others wait for it to step down.
title: Failover takes twice as long when every quorum still reaches the old leader
model: quorum
given:
  domains:
    - {name: host-1, kind: host}
    - {name: host-2, kind: host}
    - {name: host-3, kind: host}
    - {name: host-4, kind: host}
    - {name: cut-13, kind: link}
    - {name: cut-14, kind: link}
    - {name: cut-34, kind: link}
  members:
    - {name: m1, needs: [[host-1]]}
    - {name: m2, needs: [[host-2]]}
    - {name: m3, needs: [[host-3]]}
    - {name: m4, needs: [[host-4]]}
  links:
    - {members: [m1, m3], needs: [[cut-13]]}
    - {members: [m1, m4], needs: [[cut-14]]}
    - {members: [m3, m4], needs: [[cut-34]]}
steps:
  - fail: {domains: [cut-13, cut-14, cut-34]}
    expect:
      leader: m2
      writePause: lease-blocked
      outage: {earliest: 1s800ms, typical: {from: 2s, to: 3s}, latest: 6s}

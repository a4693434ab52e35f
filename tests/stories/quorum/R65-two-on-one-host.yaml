# Report R65: after a reboot, two of three members run on one host, and the next reboot stops both.
# The story starts after m1 has moved.
title: After a reboot two members share a host, and the next reboot loses quorum
model: quorum
given:
  domains:
    - {name: h1, kind: host}
    - {name: h2, kind: host}
    - {name: h3, kind: host}
  members:
    - {name: m1, needs: [[h2]]}
    - {name: m2, needs: [[h2]]}
    - {name: m3, needs: [[h3]]}
steps:
  - write: {via: m1}
    expect:
      singlePointsOfFailure: [h2]
      domains: {h1: {voters: 0}, h2: {voters: 2}}
  - fail: {domains: [h2]}
    expect: {leader: absent}
  # The reboot completes without data loss.
  - repair: {domains: [h2]}
    expect: {leader: m1, acknowledgedWrites: 1, members: {m1: {acknowledgedWrites: 1}}}

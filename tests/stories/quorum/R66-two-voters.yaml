# Report R66, two voting members: both are needed for quorum, so no failure is tolerated.
title: Two voting members tolerate no more failures than one
model: quorum
given:
  domains:
    - {name: host-1, kind: host}
    - {name: host-2, kind: host}
  members:
    - {name: m1, needs: [[host-1]]}
    - {name: m2, needs: [[host-2]]}
steps:
  - fail: {domains: [host-1]}
    expect: {leader: absent, members: {m2: {up: true, writes: false}}}

# Disaster recovery from a snapshot.
title: Restoring a snapshot loses all later writes
model: quorum
given:
  domains:
    - {name: host-1, kind: host}
    - {name: host-2, kind: host}
    - {name: host-3, kind: host}
  members:
    - {name: m1, needs: [[host-1]]}
    - {name: m2, needs: [[host-2]]}
    - {name: m3, needs: [[host-3]]}
steps:
  - restore: {}
    expect: {outcome: no-snapshot}
  - write: {via: m1}
  - snapshot: {member: m2}
    expect: {snapshotWrites: 1}
  - write: {via: m1}
  - lose-disk: {member: m2}
  - lose-disk: {member: m3}
    expect: {leader: absent}
  - start: {member: m2}
    expect: {outcome: member-down}
  - restore: {}
    expect: {outcome: ok, leader: m1, acknowledgedWrites: 1}

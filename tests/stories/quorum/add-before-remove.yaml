# Adding first is a common mistake, which the strict reconfiguration check prevents.
title: Remove the failed member before adding one; etcd rejects the opposite order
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
  - fail: {domains: [host-3]}
    expect: {leader: m1, failureTolerance: 0}
  - add-member: {name: m4, needs: [[host-1]]}
    expect: {outcome: unhealthy-cluster}
    because: unhealthy-cluster
  - remove-member: {member: m3}
    expect: {outcome: ok, members: {m3: absent}, failureTolerance: 0}
  - repair: {domains: [host-3]}
  - add-member: {name: m3, needs: [[host-3]]}
    as: m3-again
    expect: {outcome: ok, members: {m3-again: {role: voter, up: false}}, failureTolerance: 0}
  - start: {member: m3-again}
    # A reused name refers to the newest member.
    expect: {failureTolerance: 1, members: {m3: {role: voter, up: true}}}
because: unhealthy-cluster

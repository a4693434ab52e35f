# A stacked API server uses only its local member. With external etcd, each uses all members.
title: With external etcd, an API server can fail over to another member
model: quorum
given:
  domains:
    - {name: host-1, kind: host}
    - {name: host-2, kind: host}
    - {name: host-3, kind: host}
    - {name: api-host, kind: host}
    - {name: line, kind: link}
  members:
    - {name: m1, needs: [[host-1]]}
    - {name: m2, needs: [[host-2]]}
    - {name: m3, needs: [[host-3]]}
  links:
    - {members: [m1, m2], needs: [[line]]}
  apiServers:
    - {name: api-1, needs: [[api-host]], etcdServers: [m1, m2, m3]}
    - {name: api-2, needs: [[host-2]], etcdServers: [m2]}
steps:
  - fail: {domains: [line]}
    expect:
      apiServers: {api-1: {up: true, serving: true}, api-2: {up: true, serving: false}}
  - fail: {domains: [api-host]}
    expect:
      apiServers: {api-1: {up: false, serving: false}}
      leader: m1
expect:
  availableFunctions: [running-pods, container-restarts, existing-services]
because: etcd has quorum, but no client can use it

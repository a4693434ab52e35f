title: With stacked etcd, an API server depends on its local member
model: quorum
given:
  domains:
    - {name: host-1, kind: host}
    - {name: host-2, kind: host}
    - {name: host-3, kind: host}
    - {name: line-12, kind: link}
  members:
    - {name: m1, needs: [[host-1]]}
    - {name: m2, needs: [[host-2]]}
    - {name: m3, needs: [[host-3]]}
  links:
    - {members: [m1, m2], needs: [[line-12]]}
steps:
  - fail: {domains: [line-12]}
    expect: {apiServers: {m1: {serving: true}, m2: {serving: false}, m3: {serving: true}}}
  - fail: {domains: [host-3]}
    expect: {apiServers: {m1: {serving: false}, m2: {serving: false}, m3: {serving: false}}}
expect:
  availableFunctions: [running-pods, container-restarts, existing-services]

title: Every rule rejects one command, in order of precedence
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
    - {name: m4, needs: [[host-1]], learner: true}
  links:
    - {members: [m1, m2], needs: [[line-12]]}
steps:
  - fail: {domains: []}
    expect: {outcome: unknown-domain}
  - write: {via: m9}
    expect: {outcome: unknown-member}
  - fail: {domains: [host-2]}
  - write: {via: m2}
    expect: {outcome: member-down}
  - write: {via: m4}
    expect: {outcome: learner-only-reads}
  - fail: {domains: [host-3]}
  - write: {via: m1}
    expect: {outcome: no-leader}
  - repair: {domains: [host-2, host-3]}
  - fail: {domains: [line-12]}
  - write: {via: m2}
    expect: {outcome: leader-unreachable}
  - move-leader: {member: m4}
    expect: {outcome: not-a-voter}

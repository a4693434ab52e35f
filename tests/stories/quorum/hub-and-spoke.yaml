# Three sites are connected by a VPN whose tunnels all end at site A.
title: Three sites form one failure domain when every link goes through site A
model: quorum
given:
  domains:
    - {name: site-a, kind: site}
    - {name: site-b, kind: site}
    - {name: site-c, kind: site}
    - {name: vpn-b, kind: link}
    - {name: vpn-c, kind: link}
  members:
    - {name: m1, needs: [[site-a]]}
    - {name: m2, needs: [[site-b]]}
    - {name: m3, needs: [[site-c]]}
  links:
    - {domains: [site-a, site-b], needs: [[vpn-b]]}
    - {domains: [site-a, site-c], needs: [[vpn-c]]}
    - {domains: [site-b, site-c], needs: [[vpn-b], [site-a], [vpn-c]]}
steps:
  - fail: {domains: [site-b]}
    expect: {leader: m1}
  - repair: {domains: [site-b]}
    expect: {singlePointsOfFailure: [site-a]}
  - fail: {domains: [site-a]}
    expect:
      leader: absent
      possibleLeaders: []
      members: {m2: {up: true, writes: false}, m3: {up: true, writes: false}}
expect:
  siteChange: {moved: 0, added: 0, removed: 0, newDomains: 0, transitDomains: [site-a]}

# Three etcd members in two sites. The two in site-a share a hypervisor.
placement:
  nodes:
    - {name: cp-1, zone: site-a, controlPlane: true, domains: {hypervisor: hv-1}}
    - {name: cp-2, zone: site-a, controlPlane: true, domains: {hypervisor: hv-1}}
    - {name: cp-3, zone: site-b, controlPlane: true}
    - {name: worker-a, zone: site-a}
    - {name: worker-b, zone: site-b}
  links:
    vpn: [site-a, site-b]

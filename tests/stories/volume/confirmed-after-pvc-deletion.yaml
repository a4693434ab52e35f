title: A node can confirm that a pod stopped after the PVC of a retained PV is gone
model: volume
given:
  classes:
    - {name: kept, volumeBindingMode: Immediate, reclaimPolicy: Retain}
  nodes:
    - {name: node-a, zone: zone-a}
  claims:
    - {name: data, storageClassName: kept, storage: 20Gi, accessModes: [ReadWriteOnce]}
steps:
  - attach: {claim: data, node: node-a}
  - mount: {claim: data, node: node-a, pod: web-1}
  - force-detach: {claim: data}
  - delete-claim: {claim: data}
    expect: {claims: {data: absent}}
  - unmount: {claim: data, node: node-a, pod: web-1}
    expect:
      events: [pod-confirmed pv-1 node-a web-1, unmounted pv-1 node-a web-1]
      volumes: {pv-1: {unconfirmed: {}}}

title: A retained PV keeps its unconfirmed pods when a force detach releases it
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
  - delete-claim: {claim: data}
  - force-detach: {claim: data}
    expect: {volumes: {pv-1: {phase: Released, claim: data, unconfirmed: {node-a: [web-1]}}}}
  - unmount-all: {claim: data}
    expect: {outcome: unknown-claim}

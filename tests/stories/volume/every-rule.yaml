title: Every rule rejects one command, in order of precedence
model: volume
given:
  classes: [{name: disk}, {name: late, volumeBindingMode: WaitForFirstConsumer}]
  nodes: [{name: node-a, zone: zone-a}, {name: node-b, zone: zone-b}]
  claims:
    - {name: pending, storageClassName: late, storage: 20Gi, accessModes: [ReadWriteOnce]}
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
    - {name: single, storageClassName: late, storage: 20Gi, accessModes: [ReadWriteOncePod]}
    - {name: used, storageClassName: late, storage: 20Gi, accessModes: [ReadWriteOnce]}
    - {name: gone, storageClassName: late, storage: 20Gi, accessModes: [ReadWriteOnce]}
    - {name: zonal, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce], zone: zone-a}
steps:
  - create-claim: {name: new, storageClassName: gold, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect: {outcome: unknown-class}
  - create-claim: {name: new, storageClassName: disk, storage: 0Gi, accessModes: [ReadWriteOnce]}
    expect: {outcome: invalid-size}
  - create-claim: {name: pending, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect: {outcome: claim-exists}
  - delete-claim: {claim: gone}
  - attach: {claim: gone, node: node-a}
    expect: {outcome: unknown-claim}
  - attach: {claim: pending, node: node-z}
    expect: {outcome: unknown-node}

  - attach: {claim: used, node: node-a}
  - mount: {claim: used, node: node-a, pod: web-1}
  - delete-claim: {claim: used}
  - mount: {claim: used, node: node-a, pod: web-2}
    expect: {outcome: claim-terminating}
  - mount: {claim: pending, node: node-a, pod: web-1}
    expect: {outcome: not-provisioned}
  - attach: {claim: zonal, node: node-b}
    expect: {outcome: zone-mismatch}
  - attach: {claim: data, node: node-a}
  - attach: {claim: data, node: node-b}
    expect: {outcome: attached-elsewhere}

  - mount: {claim: data, node: node-a, pod: web-1}
  - mount: {claim: data, node: node-b, pod: web-1}
    expect: {outcome: not-attached-here}
  - attach: {claim: single, node: node-a}
  - mount: {claim: single, node: node-a, pod: web-1}
  - mount: {claim: single, node: node-a, pod: web-2}
    expect: {outcome: single-pod-only}
  - detach: {claim: data}
    expect: {outcome: still-mounted}

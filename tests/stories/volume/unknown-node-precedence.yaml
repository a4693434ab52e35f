title: An unknown node is reported before all later rules
model: volume
given:
  classes: [{name: disk}, {name: late, volumeBindingMode: WaitForFirstConsumer}]
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: pending, storageClassName: late, storage: 20Gi, accessModes: [ReadWriteOnce]}
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
steps:
  # Each group ends with the outcomes of mount, detach and attach if the node exists.
  - attach: {claim: pending, node: node-z}
    expect: {outcome: unknown-node}
  - mount: {claim: pending, node: node-z, pod: web-2}
    expect: {outcome: unknown-node}
  - unmount: {claim: pending, node: node-z, pod: web-2}
    expect: {outcome: unknown-node}
  - detach: {claim: pending, node: node-z}
    expect: {outcome: unknown-node}
  - force-detach: {claim: pending, node: node-z}
    expect: {outcome: unknown-node}
  - mount: {claim: pending, node: node-b, pod: web-2}
    expect: {outcome: not-provisioned}
  - detach: {claim: pending, node: node-b}
    expect: {outcome: not-provisioned}
  - attach: {claim: pending, node: node-b}
    expect: {outcome: ok}

  - attach: {claim: data, node: node-a}
  - mount: {claim: data, node: node-a, pod: web-1}
  - attach: {claim: data, node: node-z}
    expect: {outcome: unknown-node}
  - mount: {claim: data, node: node-z, pod: web-2}
    expect: {outcome: unknown-node}
  - unmount: {claim: data, node: node-z, pod: web-2}
    expect: {outcome: unknown-node}
  - detach: {claim: data, node: node-z}
    expect: {outcome: unknown-node}
  - force-detach: {claim: data, node: node-z}
    expect: {outcome: unknown-node}
  - mount: {claim: data, node: node-b, pod: web-2}
    expect: {outcome: not-attached-here}
  - detach: {claim: data, node: node-b}
    expect: {outcome: ok}
  - attach: {claim: data, node: node-b}
    expect: {outcome: attached-elsewhere}

  - delete-claim: {claim: data}
  - attach: {claim: data, node: node-z}
    expect: {outcome: unknown-node}
  - mount: {claim: data, node: node-z, pod: web-2}
    expect: {outcome: unknown-node}
  - unmount: {claim: data, node: node-z, pod: web-2}
    expect: {outcome: unknown-node}
  - detach: {claim: data, node: node-z}
    expect: {outcome: unknown-node}
  - force-detach: {claim: data, node: node-z}
    expect: {outcome: unknown-node}
  - mount: {claim: data, node: node-b, pod: web-2}
    expect: {outcome: claim-terminating}
  - detach: {claim: data, node: node-b}
    expect: {outcome: ok}
  - attach: {claim: data, node: node-b}
    expect: {outcome: claim-terminating}

title: A PVC stays Terminating until every node is force-detached
model: volume
given:
  classes:
    - {name: disk, volumeBindingMode: Immediate, reclaimPolicy: Delete}
  nodes:
    - {name: node-a, zone: zone-a}
    - {name: node-b, zone: zone-b}
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteMany]}
steps:
  - attach: {claim: data, node: node-a}
  - mount: {claim: data, node: node-a, pod: web-1}
  - attach: {claim: data, node: node-b}
  - mount: {claim: data, node: node-b, pod: web-1}
  - delete-claim: {claim: data}
  - force-detach: {claim: data, node: node-a}
    expect: {claims: {data: {phase: Terminating, volume: pv-1}}}
  # After this, no pod is known to use the volume.
  - force-detach: {claim: data, node: node-b}
    expect:
      events: [pod-unconfirmed pv-1 node-b web-1, force-detached pv-1 node-b, claim-deleted data, released pv-1, volume-deleted pv-1]
      claims: {data: absent}

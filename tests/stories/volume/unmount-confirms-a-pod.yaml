title: Only an unmount on its own node confirms that a pod has stopped
model: volume
given:
  classes:
    - {name: kept, volumeBindingMode: Immediate, reclaimPolicy: Retain}
  nodes:
    - {name: node-a, zone: zone-a}
    - {name: node-b, zone: zone-b}
  claims:
    - {name: data, storageClassName: kept, storage: 20Gi, accessModes: [ReadWriteOnce]}
steps:
  - attach: {claim: data, node: node-a}
  - mount: {claim: data, node: node-a, pod: web-1}
  - force-detach: {claim: data}
  - unmount: {claim: data, node: node-b, pod: web-1}
    expect: {events: [nothing-mounted data]}
  # This does not reach an unreachable node.
  - unmount-all: {claim: data}
    expect:
      events: [nothing-mounted data]
      volumes: {pv-1: {unconfirmed: {node-a: [web-1]}}}
  - unmount: {claim: data, node: node-a, pod: web-1}
    expect:
      events: [pod-confirmed pv-1 node-a web-1, unmounted pv-1 node-a web-1]
      volumes: {pv-1: {unconfirmed: {}}}
  - unmount: {claim: data, node: node-a, pod: web-1}
    expect: {events: [nothing-mounted data]}

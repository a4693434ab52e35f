title: An unconfirmed pod that mounts the volume again does not conflict with itself
model: volume
given:
  classes:
    - {name: kept, volumeBindingMode: Immediate, reclaimPolicy: Retain}
  nodes:
    - {name: node-a, zone: zone-a}
  claims:
    - {name: data, storageClassName: kept, storage: 20Gi, accessModes: [ReadWriteOncePod]}
steps:
  - attach: {claim: data, node: node-a}
  - mount: {claim: data, node: node-a, pod: web-1}
  - force-detach: {claim: data}
  - attach: {claim: data, node: node-a}
  # Under ReadWriteOncePod, other pods on the same node do conflict with it.
  - mount: {claim: data, node: node-a, pod: web-2}
    expect: {events: [mounted pv-1 node-a web-2, concurrent-writers-possible pv-1 web-2 conflicts=1]}
  - unmount: {claim: data, node: node-a, pod: web-2}
  - mount: {claim: data, node: node-a, pod: web-1}
    expect:
      events: [pod-confirmed pv-1 node-a web-1, mounted pv-1 node-a web-1]
      volumes: {pv-1: {concurrentWriters: false}}

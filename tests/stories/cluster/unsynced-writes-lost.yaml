title: Writes that have not reached the disk are lost
model: cluster
because: disk-detached
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: power, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}
    - {name: force, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}
  pods:
    - {name: pod-a, claims: [power], nodeSelector: [{key: kubernetes.io/hostname, value: node-a}]}
    - {name: pod-b, claims: [force], nodeSelector: [{key: kubernetes.io/hostname, value: node-b}]}
steps:
  - settle: {within: 5m}
  # The machine loses power. Its memory is lost, but its disk is not.
  - write: {pod: pod-a, claim: power, record: safe, sync: true}
  - write: {pod: pod-a, claim: power, record: lost}
  - advance: {by: 500ms}
  - power-off: {node: node-a}
    expect: {volumes: {pv-1: {contents: [safe]}}}
  - power-on: {node: node-a}
  - advance: {by: 10m}
    expect: {pods: {pod-a: {status: Running, contents: {power: [safe]}}}}
  # The disk is detached while the process keeps running.
  - disconnect: {node: node-b}
  - advance: {by: 10s}
  - taint-out-of-service: {node: node-b}
  - write: {pod: pod-b, claim: force, record: before}
  - advance: {by: 60s}
    expect: {volumes: {pv-2: {contents: [before]}}}
  - remove-attachment: {volume: pv-2, node: node-b}
  - write: {pod: pod-b, claim: force, record: after}
    expect: {outcome: ok}
  - write: {pod: pod-b, claim: force, record: synced, sync: true}
    expect: {outcome: disk-detached}
    because: disk-detached
  - advance: {by: 60s}
expect:
  volumes: {pv-2: {contents: [before], damage: detached-while-mounted}}

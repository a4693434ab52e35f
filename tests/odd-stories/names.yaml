# How reused names and unknown names are resolved.
title: {ja: 同じ名前の 2 つの PVC と存在しない名前, en: "Two PVCs with the same name, and unknown names"}
model: volume
given:
  classes: [{name: keep, reclaimPolicy: Retain}]
  nodes: [{name: node-a}, {name: node-b}]
  claims: [&data {name: data, storageClassName: keep, storage: 1Ti, accessModes: [ReadWriteOnce]}]
steps:
  - attach: {claim: data, node: node-a}
    expect: {actor: attach-detach, claims: {second: absent, data: {}}}
  - delete-claim: {claim: data}
    expect: {outcome: ok, actor: person, claims: {}, volumes: {pv-1: {phase: Released, claim: data}}}
  # While no PVC has the name, it refers to the last one that did.
  - attach: {claim: data, node: node-a}
    expect: {outcome: unknown-claim}
  - request: *data
    as: second
    expect: {claims: {data: {volume: pv-2}, second: {volume: pv-2}}}
  - request: {name: data, storageClassName: gold, storage: 1Gi, accessModes: [ReadWriteOnce]}
    expect: {outcome: unknown-class}
  # Both the name and the label refer to the existing PVC.
  - attach: {claim: data, node: node-b}
    expect: {volumes: {pv-1: {attached: [node-a]}, pv-2: {attached: [node-b]}}}
  - mount: {claim: second, node: node-b, pod: web-1}
    expect: {actor: kubelet, volumes: {pv-2: {pods: {node-a: [], node-b: [web-1]}, unconfirmed: {}, storage: {from: 1Ti}}}}
  - attach: {claim: ghost, node: node-a}
    expect: {outcome: unknown-claim}
  - attach: {claim: data, node: node-z}
    expect: {outcome: unknown-node}
  - clear-claim-ref: {volume: pv-9}
    expect: {outcome: unknown-volume}
  # A label can still refer to a PVC after it is deleted.
  - request: {name: logs, storageClassName: keep, storage: 1Gi, accessModes: [ReadWriteMany]}
    as: first-logs
  - attach: {claim: logs, node: node-a}
  - delete-claim: {claim: logs}
  - request: {name: logs, storageClassName: keep, storage: 2Gi, accessModes: [ReadWriteMany]}
  - detach: {claim: first-logs}
    expect:
      outcome: ok
      claims: {first-logs: absent, logs: {volume: pv-4}}
      volumes: {pv-3: {attached: [], phase: Released}}
  - clear-claim-ref: {volume: pv-3}
expect:
  volumes: {pv-3: {phase: Available, claim: absent}, pv-4: {claim: logs}, pv-5: absent}
because: The document says what a name means

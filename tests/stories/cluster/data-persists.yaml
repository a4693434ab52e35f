title: Data survives a move and appears in clones
model: cluster
because: data on a volume outlives its pods
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block}, {name: kept, provisioner: block, reclaimPolicy: Retain}]
  nodes: [{name: node-a}, {name: node-b}]
  claims: [{name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}]
  pods: [{name: web, claims: [data], nodeSelector: [{key: kubernetes.io/hostname, value: node-a}]}]
steps:
  - write: {pod: web, claim: data, record: early}
    expect: {outcome: pod-not-running}
    because: pod-not-running
  - settle: {within: 5m}
    expect: {pods: {web: {contents: {data: []}}}}
  - write: {pod: web, claim: nothing, record: one}
    expect: {outcome: unknown-claim}
  - write: {pod: web, claim: data, record: one}
    expect: {pods: {web: {contents: {data: [one]}}}, volumes: {pv-1: {contents: []}}}
  - write: {pod: web, claim: data, record: two, sync: true}
  - advance: {by: 900ms}
    expect: {volumes: {pv-1: {contents: [two]}}}
  - advance: {by: 10m}
    expect:
      volumes: {pv-1: {contents: [two, one]}}
  - write: {pod: web, claim: data, record: three}
  - delete-pod: {pod: web}
  - advance: {by: 5m}
    expect: {volumes: {pv-1: {contents: [two, one, three]}}}
  - create-pod: {name: web, claims: [data], nodeSelector: [{key: kubernetes.io/hostname, value: node-b}]}
  - create-claim: {name: cloned, storageClassName: kept, storage: 10Gi, accessModes: [ReadWriteOnce], dataSource: {claim: data}}
  - create-pod: {name: reader, claims: [cloned], readOnly: [cloned]}
  - advance: {by: 10m}
    expect:
      pods:
        web: {node: node-b, contents: {data: [two, one, three]}}
        reader: {contents: {cloned: [two, one, three]}}
  - write: {pod: reader, claim: cloned, record: four}
    expect: {outcome: read-only}
    because: read-only
  - write: {pod: web, claim: data, record: five, sync: true}
    expect: {pods: {web: {contents: {data: [two, one, three, five]}}, reader: {contents: {cloned: [two, one, three]}}}}
  # A copy outlives its source, and a retained PV outlives its PVC.
  - delete-pod: {pod: web}
  - delete-pod: {pod: reader}
  - delete-claim: {claim: data}
  - delete-claim: {claim: cloned}
  - advance: {by: 10m}
expect:
  volumes: {pv-1: absent, pv-2: {phase: Released, contents: [two, one, three]}}

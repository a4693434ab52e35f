title: Requests that the API server rejects
model: cluster
because: a rejected request changes nothing
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
  deployments:
    - {name: app, claims: [data]}
steps:
  - power-off: {node: node-z}
    expect: {outcome: unknown-node}
    because: unknown-node
  - delete-pod: {pod: nobody}
    expect: {outcome: unknown-pod}
    because: unknown-pod
  - delete-claim: {claim: nothing}
    expect: {outcome: unknown-claim}
    because: unknown-claim
  - rollout: {workload: none}
    expect: {outcome: unknown-workload}
    because: unknown-workload
  - advance: {by: 5m}
    expect: {workloads: {app: {ready: 1}}}
  - drop-call-response: {volume: pv-1, node: node-a}
    expect: {outcome: unknown-attachment}
    because: unknown-attachment
  - remove-attachment: {volume: pv-1, node: node-b}
    expect: {outcome: unknown-attachment}
  - create-claim: {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect: {outcome: already-exists}
    because: already-exists
  - create-deployment: {name: app, claims: [data]}
    expect: {outcome: already-exists}
  - create-pod: {name: app-1}
    expect: {outcome: already-exists}
  - join: {name: node-a}
    expect: {outcome: already-exists}
  - create-claim: {name: empty, storageClassName: disk, storage: 0, accessModes: [ReadWriteOnce]}
    expect: {outcome: invalid-size, claims: {empty: absent}}
    because: invalid-size
  - create-claim: {name: mixed, storageClassName: disk, storage: 1Gi, accessModes: [ReadWriteOncePod, ReadOnlyMany]}
    expect: {outcome: invalid-access-modes}
    because: invalid-access-modes
  # An operation that changes nothing is not rejected.
  - power-on: {node: node-a}
    expect: {outcome: ok}
expect:
  workloads: {app: {pods: 1, ready: 1}}

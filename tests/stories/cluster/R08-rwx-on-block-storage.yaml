title: Requesting ReadWriteMany from block storage
model: cluster
because: multi-node-unsupported
given:
  drivers: [{name: block}]
  classes: [{name: now, provisioner: block}, {name: later, provisioner: block, volumeBindingMode: WaitForFirstConsumer}]
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: now, storageClassName: now, storage: 10Gi, accessModes: [ReadWriteMany]}
    - {name: later, storageClassName: later, storage: 10Gi, accessModes: [ReadWriteMany]}
steps:
  - advance: {by: 10m}
    expect:
      claims:
        now: {phase: Pending, blockedBy: multi-node-unsupported}
        # The driver has not been called yet, so there is no error yet.
        later: {phase: Pending, blockedBy: waits-for-first-consumer}
  - create-pod: {name: web, claims: [later]}
  - advance: {by: 10m}
expect:
  pods: {web: {status: Pending, why: [volumes-pending, multi-node-unsupported], recoversIn: never}}
  claims: {later: {phase: Pending, selectedNode: node-a}}
  volumes: {}

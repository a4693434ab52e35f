# Report R17.
title: A clone cannot be provisioned in another zone
model: cluster
because: source-topology-mismatch
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
    - {name: now, provisioner: block}
  nodes: [{name: node-a, zone: zone-1}, {name: node-b, zone: zone-2}]
  claims: [{name: claim-1, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}]
  pods: [{name: pod-1, claims: [claim-1], nodeSelector: [{key: topology.kubernetes.io/zone, value: zone-1}]}]
steps:
  - settle: {within: 5m}
  - create-claim: {name: claim-2, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce], dataSource: {claim: claim-1}}
  - create-claim: {name: smaller, storageClassName: now, storage: 5Gi, accessModes: [ReadWriteOnce], dataSource: {claim: claim-1}}
  - create-claim: {name: late, storageClassName: now, storage: 10Gi, accessModes: [ReadWriteOnce], dataSource: {claim: claim-2}}
  - create-claim: {name: near, storageClassName: now, storage: 10Gi, accessModes: [ReadWriteOnce], dataSource: {claim: claim-1}}
  - create-claim: {name: foreign, namespace: other, storageClassName: now, storage: 10Gi, accessModes: [ReadWriteOnce], dataSource: {claim: claim-1}}
  - create-pod: {name: pod-2, claims: [claim-2], nodeSelector: [{key: topology.kubernetes.io/zone, value: zone-2}]}
  - advance: {by: 1h}
    expect:
      claims:
        claim-2: {phase: Pending, blockedBy: source-topology-mismatch, code: RESOURCE_EXHAUSTED, recoversIn: never}
        smaller: {phase: Pending, blockedBy: source-too-large, code: absent, recoversIn: never}
        late: {phase: Pending, why: [source-not-ready, source-topology-mismatch]}
        # No node was selected, so the driver could choose the zone of the source.
        near: {phase: Bound, volume: pv-2}
        foreign: {phase: Pending, blockedBy: source-missing, recoversIn: never}
      volumes: {pv-2: {topology: [zone-1]}}
      pods: {pod-2: {status: Pending}}
  - delete-pod: {pod: pod-2}
  # The selected node was cleared, so the scheduler can choose another.
  - create-pod: {name: pod-2, claims: [claim-2], nodeSelector: [{key: topology.kubernetes.io/zone, value: zone-1}]}
  - advance: {by: 1h}
expect:
  claims: {claim-2: {phase: Bound}, late: {phase: Bound}}
  pods: {pod-2: {status: Running, node: node-a}}

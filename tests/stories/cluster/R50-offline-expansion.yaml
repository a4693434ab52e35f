# Report R50: one driver expands only detached volumes, and another expands only on the node.
title: Offline expansion waits while the volume is in use
model: cluster
because: offline-expansion-only
given:
  drivers:
    - {name: block, expansion: Offline, expandsNode: false}
    - {name: host, expansion: Offline, expandsController: false}
  classes:
    - {name: disk, provisioner: block, allowVolumeExpansion: true}
    - {name: plain, provisioner: host, allowVolumeExpansion: true}
  nodes: [{name: node-a}]
  claims:
    - {name: claim-1, storageClassName: disk, storage: 5Gi, accessModes: [ReadWriteOnce]}
    - {name: claim-2, storageClassName: plain, storage: 5Gi, accessModes: [ReadWriteOnce]}
  pods: [{name: pod-1, claims: [claim-1, claim-2]}]
steps:
  - settle: {within: 5m}
  - resize-claim: {claim: claim-1, storage: 7Gi}
  - resize-claim: {claim: claim-2, storage: 7Gi}
  - advance: {by: 24h}
    expect:
      claims:
        claim-1: {capacity: 5Gi, blockedBy: offline-expansion-only, code: FAILED_PRECONDITION, recoversIn: never}
        claim-2: {capacity: 5Gi, blockedBy: offline-expansion-only, code: FAILED_PRECONDITION, recoversIn: never}
      volumes: {pv-1: {capacity: 5Gi}, pv-2: {capacity: 7Gi}}
  - delete-pod: {pod: pod-1}
  - advance: {by: 30m}
    expect:
      claims: {claim-1: {capacity: 7Gi, blockedBy: absent}, claim-2: {capacity: 5Gi, blockedBy: file-system-resize-pending}}
  - create-pod: {name: pod-1, claims: [claim-2]}
  - advance: {by: 1m}
expect:
  claims: {claim-2: {capacity: 7Gi}}

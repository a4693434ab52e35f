# Report R50.
title: The file system is expanded after the disk
model: cluster
because: file-system-resize-pending
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block, allowVolumeExpansion: true}]
  nodes: [{name: node-a}]
  claims: [{name: claim-1, storageClassName: disk, storage: 5Gi, accessModes: [ReadWriteOnce]}]
steps:
  - advance: {by: 1m}
  - resize-claim: {claim: claim-1, storage: 7Gi}
    expect: {claims: {claim-1: {storage: 7Gi, capacity: 5Gi}}, volumes: {pv-1: {capacity: 5Gi}}}
  - advance: {by: 24h}
    expect:
      claims: {claim-1: {capacity: 5Gi, condition: FileSystemResizePending, blockedBy: file-system-resize-pending, recoversIn: never}}
      volumes: {pv-1: {capacity: 7Gi}}
  # A read-only mount does not trigger the expansion.
  - create-pod: {name: reader, claims: [claim-1], readOnly: [claim-1]}
  - advance: {by: 5m}
    expect: {pods: {reader: {status: Running}}, claims: {claim-1: {capacity: 5Gi}}}
  - create-pod: {name: pod-1, claims: [claim-1]}
  - advance: {by: 1m}
    expect: {pods: {pod-1: {status: Running}}, claims: {claim-1: {capacity: 7Gi, blockedBy: absent}}}
  # This time a pod is running throughout.
  - resize-claim: {claim: claim-1, storage: 9Gi}
  - advance: {by: 2m}
expect:
  claims: {claim-1: {capacity: 9Gi, blockedBy: absent}}
  volumes: {pv-1: {capacity: 9Gi}}

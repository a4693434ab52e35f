# Report R44, case (ii), with the snapshot that it needs.
title: A ReadOnlyMany volume from a snapshot, on two nodes
model: cluster
because: a volume with existing data can be mounted read-only on many nodes
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block}]
  snapshotClasses: [{name: keep, driver: block, default: true}]
  nodes: [{name: node-a}, {name: node-b}]
  claims: [{name: claim-1, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}]
steps:
  - settle: {within: 5m}
  - create-snapshot: {name: snapshot-1, claim: claim-1}
  - create-claim: {name: claim-2, storageClassName: disk, storage: 10Gi, accessModes: [ReadOnlyMany], dataSource: {snapshot: snapshot-1}}
  - create-pod: {name: pod-a, claims: [claim-2], readOnly: [claim-2], nodeSelector: [{key: kubernetes.io/hostname, value: node-a}]}
  - create-pod: {name: pod-b, claims: [claim-2], readOnly: [claim-2], nodeSelector: [{key: kubernetes.io/hostname, value: node-b}]}
  - advance: {by: 30m}
expect:
  claims: {claim-2: {phase: Bound}}
  volumes: {pv-2: {attached: [node-a, node-b], csi: {node-a: PUBLISHED, node-b: PUBLISHED}, csiMode: MULTI_NODE_READER_ONLY, writers: 0}}

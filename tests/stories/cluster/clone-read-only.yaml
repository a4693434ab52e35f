# Report R44, case (ii), with a clone in place of the snapshot.
title: A ReadOnlyMany volume cloned from another, on two nodes
model: cluster
because: a volume with existing data can be mounted read-only on many nodes
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a}, {name: node-b}]
  claims: [{name: claim-1, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}]
steps:
  - settle: {within: 5m}
  - create-claim: {name: claim-2, storageClassName: disk, storage: 10Gi, accessModes: [ReadOnlyMany], dataSource: {claim: claim-1}}
  - create-pod: {name: pod-a, claims: [claim-2], readOnly: [claim-2], nodeSelector: [{key: kubernetes.io/hostname, value: node-a}]}
  - create-pod: {name: pod-b, claims: [claim-2], readOnly: [claim-2], nodeSelector: [{key: kubernetes.io/hostname, value: node-b}]}
  - advance: {by: 30m}
expect:
  claims: {claim-2: {phase: Bound}}
  volumes: {pv-2: {attached: [node-a, node-b], csi: {node-a: PUBLISHED, node-b: PUBLISHED}, csiMode: MULTI_NODE_READER_ONLY, writers: 0}}

# Report R44, cases (i) and (iii). Case (ii) is in restore-read-only.yaml.
title: ReadOnlyMany does not prevent writes, and an empty read-only volume is rejected
model: cluster
because: read-only-without-source
given:
  drivers: [{name: block}, {name: share, kind: file}, {name: strict, kind: file, controllerPublishReadOnly: true}]
  classes:
    - {name: disk, provisioner: block}
    - {name: files, provisioner: share}
    - {name: kept, provisioner: strict}
  nodes: [{name: node-a}, {name: node-b}]
  volumes:
    - {name: given, driver: block, storage: 10Gi, accessModes: [ReadWriteOnce], readOnly: true}
  claims:
    - {name: claim-1, storageClassName: disk, storage: 10Gi, accessModes: [ReadOnlyMany]}
    - {name: claim-3, storageClassName: files, storage: 10Gi, accessModes: [ReadOnlyMany]}
    - {name: claim-4, storageClassName: kept, storage: 10Gi, accessModes: [ReadOnlyMany]}
    - {name: claim-5, storage: 10Gi, accessModes: [ReadWriteOnce], volumeName: given}
  pods:
    - {name: first, claims: [claim-1]}
    - {name: writer, claims: [claim-3]}
    - {name: reader, claims: [claim-3], readOnly: [claim-3]}
    - {name: held, claims: [claim-4]}
    - {name: last, claims: [claim-5]}
steps:
  - advance: {by: 10m}
expect:
  claims: {claim-1: {phase: Pending, blockedBy: read-only-without-source, code: INVALID_ARGUMENT, recoversIn: never}}
  pods: {first: {status: Pending}, writer: {status: Running}, reader: {status: Running}, held: {status: Running}, last: {status: Running}}
  volumes:
    pv-2: {writers: 1, csiMode: MULTI_NODE_READER_ONLY}
    pv-3: {writers: 0}
    given: {writers: 0, csiMode: SINGLE_NODE_WRITER}

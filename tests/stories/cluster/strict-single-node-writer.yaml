title: A driver that interprets SINGLE_NODE_WRITER strictly
model: cluster
because: second-target-path
given:
  drivers:
    - {name: letter, strictSingleWriter: true}
    - {name: modern, strictSingleWriter: true, singleNodeMultiWriter: true}
  classes: [{name: old, provisioner: letter}, {name: new, provisioner: modern}]
  nodes: [{name: node-a}]
  claims:
    - {name: one, storageClassName: old, storage: 20Gi, accessModes: [ReadWriteOnce]}
    - {name: two, storageClassName: new, storage: 20Gi, accessModes: [ReadWriteOnce]}
    - {name: single, storageClassName: new, storage: 20Gi, accessModes: [ReadWriteOncePod]}
  pods:
    - {name: old-1, claims: [one]}
    - {name: old-2, claims: [one]}
    - {name: new-1, claims: [two]}
    - {name: new-2, claims: [two]}
    - {name: alone, claims: [single]}
steps:
  - advance: {by: 10m}
    expect:
      pods:
        old-1: {status: Running}
        old-2: {status: ContainerCreating, blockedBy: second-target-path, code: FAILED_PRECONDITION, recoversIn: never}
        new-1: {status: Running}
        new-2: {status: Running}
        alone: {status: Running}
      volumes:
        pv-1: {csiMode: SINGLE_NODE_WRITER}
        pv-2: {csiMode: SINGLE_NODE_MULTI_WRITER, writers: 2}
        pv-3: {csiMode: SINGLE_NODE_SINGLE_WRITER}
  - delete-pod: {pod: old-1}
  - advance: {by: 10m}
expect:
  pods: {old-2: {status: Running}}

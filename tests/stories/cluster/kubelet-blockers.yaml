title: Reasons why the kubelet cannot start a pod
model: cluster
because: kubelet, WaitForAttachAndMount
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}, {name: node-b}]
  volumes:
    - name: pv-there
      driver: block
      storage: 1Gi
      accessModes: [ReadWriteOnce]
      nodeAffinity: [{key: kubernetes.io/hostname, value: node-b}]
  claims:
    - {name: there, storage: 1Gi, accessModes: [ReadWriteOnce]}
  pods:
    - {name: plain, nodeName: node-b}
    - {name: misplaced, claims: [there], nodeName: node-a}
steps:
  - advance: {by: 500ms}
    expect: {pods: {plain: {status: ContainerCreating, blockedBy: container-creating, recoversIn: {from: 500ms, to: 9s500ms}}}}
    because: container-creating
  - advance: {by: 1h}
    expect: {pods: {plain: {status: Running}, misplaced: {status: ContainerCreating, blockedBy: mount-node-affinity-mismatch}}}
    because: mount-node-affinity-mismatch
  - power-off: {node: node-a}
  - create-pod: {name: nobody, nodeName: node-a}
  - advance: {by: 1s}
    expect: {pods: {nobody: {status: ContainerCreating, blockedBy: node-unreachable, recoversIn: never}}}
  - delete-node: {node: node-a}
  - create-pod: {name: late, nodeName: node-a}
  - advance: {by: 1s}
    expect: {pods: {late: {status: ContainerCreating, blockedBy: node-deleted, recoversIn: {from: 39s, to: 1m19s}}}}
    because: node-deleted
  - advance: {by: 1m20s}
expect:
  pods: {nobody: absent, late: absent}

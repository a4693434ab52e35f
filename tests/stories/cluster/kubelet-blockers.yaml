# yaml-language-server: $schema=../../../docs/story.schema.json
title:
  ja: kubelet が Pod を起動できない理由
  en: Reasons why the kubelet cannot start a pod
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
    expect: {pods: {plain: {status: ContainerCreating, waitsFor: starting, waitEnds: {from: 500ms, to: 9s500ms}}}}
    because: starting
  - advance: {by: 1h}
    expect: {pods: {plain: {status: Running}, misplaced: {status: ContainerCreating, waitsFor: affinity-here}}}
    because: affinity-here
  - power-off: {node: node-a}
  - create-pod: {name: nobody, nodeName: node-a}
  - advance: {by: 1s}
    expect: {pods: {nobody: {status: ContainerCreating, waitsFor: node-silent, waitEnds: never}}}
  - delete-node: {node: node-a}
  - create-pod: {name: late, nodeName: node-a}
  - advance: {by: 1s}
    expect: {pods: {late: {status: ContainerCreating, waitsFor: node-gone, waitEnds: {from: 39s, to: 1m19s}}}}
    because: node-gone
  - advance: {by: 1m20s}
expect:
  pods: {nobody: absent, late: absent}

# yaml-language-server: $schema=../../../docs/story.schema.json
title:
  ja: 使用する Pod がない PVC は Pending のまま
  en: A PVC without a consumer stays Pending
model: cluster
because: waits-for-first-consumer
given:
  drivers: [{name: block}]
  classes:
    - {name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
steps:
  - advance: {by: 24h}
    expect: {claims: {data: {phase: Pending, waitsFor: waits-for-first-consumer}}}
  - create-pod: {name: huge, claims: [data], room: 1000}
  - advance: {by: 1h}
expect:
  claims: {data: {phase: Pending, waitsFor: waits-for-first-consumer, selectedNode: absent}}
  pods: {huge: {status: Pending, unschedulable: {no-room: 2}}}
  volumes: {}

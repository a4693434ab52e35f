# yaml-language-server: $schema=../../../docs/story.schema.json
title:
  ja: ディスクに届いたデータは残り、それ以外は失われる
  en: Data that reached the disk survives, and the rest is lost
model: cluster
because: data on a volume outlives its pods
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a}]
  claims: [{name: data, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}]
  pods: [{name: web, claims: [data]}]
steps:
  - settle: {within: 5m}
  - write: {pod: web, claim: data, word: synced, sync: true}
  - write: {pod: web, claim: data, word: hasty}
    expect: {pods: {web: {sees: {data: [synced, hasty]}}}}
  - power-off: {node: node-a}
  - power-on: {node: node-a}
  - advance: {by: 10m}
expect:
  pods: {web: {status: Running, sees: {data: [synced]}}}
  volumes: {pv-1: {contents: [synced]}}

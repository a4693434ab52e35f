# Chapter: 対照と実例, notes 1 and 3. The CSI controller service attaches and the node service
# mounts; Kubernetes calls them from the attach/detach controller and the kubelet. 簡略化したこと,
# item 6 (the chapter omits these components).
title:
  ja: アタッチはコントローラーが、マウントは kubelet が行う
  en: The controller attaches and the kubelet mounts
model: volume
given:
  classes:
    - {name: disk, volumeBindingMode: Immediate, reclaimPolicy: Delete}
  nodes:
    - name: node-a
steps:
  - create-claim: {name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}
    expect: {outcome: ok, actor: user}
  - attach: {claim: data, node: node-a}
    expect: {outcome: ok, actor: attach-detach}
  - mount: {claim: data, node: node-a, pod: web-1}
    expect: {outcome: ok, actor: kubelet}
  # A rejected operation is attributed to the same component.
  - detach: {claim: data, node: node-a}
    expect: {outcome: still-mounted, actor: attach-detach}
  - unmount: {claim: data, node: node-a, pod: web-1}
    expect: {outcome: ok, actor: kubelet}
  - detach: {claim: data, node: node-a}
    expect: {outcome: ok, actor: attach-detach}
  - delete-claim: {claim: data}
    expect: {outcome: ok, actor: user}
expect:
  claims: {data: absent}
  volumes: {}
because: CSI, Controller Service and Node Service RPCs; kubernetes pkg/controller/volume/attachdetach

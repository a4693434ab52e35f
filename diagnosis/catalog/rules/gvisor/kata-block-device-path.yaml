title: 'failed to create shim task: … is not a valid device path'
operation: start-container
persistence: permanent
confidence: likely
patterns:
  - 'failed to create*task*is not a valid device path'
summary:
  en: Kata Containers cannot add a raw block volume, likely because its devicePath is outside /dev.
  ja: Kata Containers が raw ブロックボリュームを追加できません。devicePath が /dev の外にある可能性があります。
explanation:
  en: >-
    The Kata agent in the pod's VM accepts device nodes only under /dev, so a devicePath that works
    with runc can fail.
  ja: Pod の VM 内の Kata エージェントは /dev 以下のデバイスノードしか受け付けないため、runc で動作する devicePath でも失敗することがあります。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: Check whether the path under Devices is outside /dev.
  ja: Devices にあるパスを確認します。
fix:
  en: >-
    Set volumeDevices.devicePath to a path under /dev, such as /dev/data, and point the application
    at it.
  ja: volumeDevices.devicePath を /dev/data など /dev 以下のパスにし、アプリケーションの設定も合わせます。
lesson: late-binding
sources:
  - https://github.com/kata-containers/kata-containers/issues/4538
  - https://github.com/kata-containers/kata-containers/blob/7c6ba40c54ea29b459b4997cff948caaba4e658b/src/agent/rustjail/src/mount.rs
examples:
  - >-
    failed to create containerd task: failed to create shim task: /data is not a valid device path:
    unknown
near_misses:
  - >-
    MapVolume.MapPodDevice succeeded for volume "pvc-568c"

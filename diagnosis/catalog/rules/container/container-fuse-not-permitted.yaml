title: 'fuse: device not found, try ''modprobe fuse'' first'
operation: use-volume
persistence: permanent
confidence: likely
patterns:
  - 'device not found, try ''modprobe fuse'' first'
  - 'fusermount*fuse device not found'
  - '/dev/fuse not found. Kernel module not loaded'
  - 'failed to open /dev/fuse: Operation not permitted'
  - 'failed to open /dev/fuse: Permission denied'
  - 'fusermount: mount failed: Operation not permitted'
  - 'fusermount3: mount failed: Operation not permitted'
  - 'fusermount: mount failed: Permission denied'
  - 'fusermount3: mount failed: Permission denied'
  - 'fuse: mount failed: Permission denied'
  - 'fuse: mount failed: Operation not permitted'
unless:
  - 'MountVolume'
  - 'rpc error'
  - 'NodePublishVolume'
  - 'NodeStageVolume'
summary:
  en: >-
    The FUSE mount failed, likely because the container has no access to /dev/fuse or is not allowed
    to mount.
  ja: FUSE のマウントに失敗しました。コンテナが /dev/fuse にアクセスできないか、マウントを許可されていない可能性があります。
explanation:
  en: >-
    An unprivileged container has no /dev/fuse, and a hostPath volume does not grant access to the
    device. Mounting also needs the SYS_ADMIN capability, and AppArmor or seccomp can still block
    it. Less often, the node lacks the fuse module.
  ja: 非特権コンテナには /dev/fuse がなく、hostPath ボリュームでもデバイスへのアクセスは許可されません。マウントには SYS_ADMIN ケーパビリティも必要で、さらに AppArmor や seccomp が拒否することもあります。まれに、ノードに fuse モジュールがない場合もあります。
confirm:
  command: kubectl get pod POD_NAME -n NAMESPACE -o yaml
  en: >-
    Check the container's securityContext for privileged and SYS_ADMIN, and its resources for a FUSE
    device.
  ja: コンテナの securityContext の privileged と SYS_ADMIN、resources の FUSE デバイスを確認します。
fix:
  en: >-
    Mount the storage through its CSI driver instead. Otherwise, provide /dev/fuse with a device
    plugin, add SYS_ADMIN and use an AppArmor profile that allows mounts, or set privileged: true.
  ja: >-
    代わりに、そのストレージの CSI ドライバーでマウントします。それができない場合は、デバイスプラグインで /dev/fuse を渡し、SYS_ADMIN を追加して、マウントを許可する AppArmor プロファイルを使うか、privileged: true を設定します。
risk:
  en: Granting SYS_ADMIN or privileged mode can let a compromised container take over the node.
  ja: SYS_ADMIN や特権モードでは、侵害されたコンテナにノードを乗っ取られるおそれがあります。
sources:
  - https://github.com/libfuse/libfuse/blob/86b261490611ffb0ccd46d3f0f2ae9eca9ae98af/lib/mount.c
  - https://github.com/libfuse/libfuse/blob/e8d407ce93bf0d87efe7bbfafdfbd3c471597a02/lib/mount.c
  - https://github.com/kubernetes/kubernetes/issues/7890
  - https://github.com/kubernetes/kubernetes/issues/137549
  - https://github.com/trapexit/mergerfs/issues/911
examples:
  - >-
    fuse: device not found, try 'modprobe fuse' first
  - >-
    /bin/fusermount: mount failed: Operation not permitted
near_misses:
  - >-
    fusermount: entry for /mnt/data not found in /etc/mtab

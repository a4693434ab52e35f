title: 'has unsupported feature(s): FEATURE_C12'
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'has unsupported feature(s): FEATURE_'
  - 'Get a newer version of e2fsck'
  - 'Superblock has unknown read-only compatible features'
  - 'Superblock has unknown incompatible features'
overrides:
  - filesystem-corrupted
  - filesystem-errors-block-resize
summary:
  en: >-
    The volume cannot be mounted because its filesystem has features that are too new for the node's
    kernel or for e2fsck.
  ja: ファイルシステムの機能がノードのカーネルまたは e2fsck より新しいため、ボリュームをマウントできません。
explanation:
  en: >-
    The CSI driver creates filesystems with the tools in its own image. Recent xfsprogs enables XFS
    features that old kernels reject, and e2fsprogs 1.47 enables orphan_file, which an older e2fsck
    reports as FEATURE_C12. This does not by itself mean corruption.
  ja: CSI ドライバーは、自身のイメージのツールでファイルシステムを作成します。新しい xfsprogs は古いカーネルが拒否する XFS の機能を有効にし、e2fsprogs 1.47 は古い e2fsck が FEATURE_C12 と報告する orphan_file を有効にします。これだけでは破損を意味しません。
confirm:
  command: kubectl get nodes -o wide
  en: >-
    Compare the failing node's KERNEL-VERSION and OS-IMAGE with the driver's requirements or with a
    node where the volume mounts.
  ja: 失敗するノードの KERNEL-VERSION と OS-IMAGE を、ドライバーの要件や、マウントできるノードと比べます。
fix:
  en: >-
    For XFS, run the pod on a node with a newer kernel, and create new volumes with ext4 or with the
    driver's option for older kernels. For ext4, upgrade to e2fsprogs 1.47 or later in the CSI node
    plugin, or on the node if the check runs there.
  ja: XFS では、カーネルの新しいノードで Pod を実行します。新しいボリュームには、ext4 かドライバーの古いカーネル向けの設定を使います。ext4 では、CSI ノードプラグイン(ノード上で検査する場合はノード)の e2fsprogs が 1.47 以降になるようにアップグレードします。
lesson: volumes
sources:
  - https://github.com/NixOS/nixpkgs/issues/229450
  - https://github.com/Joshua-Riek/ubuntu-rockchip/issues/204
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-mount-failure-with-xfs-filesystem.md
  - https://github.com/ceph/ceph-csi/issues/966
examples:
  - >-
    'fsck' found errors on device /dev/sdb but could not correct them: /dev/sdb has unsupported
    feature(s): FEATURE_C12 e2fsck: Get a newer version of e2fsck!
  - >-
    XFS (sdf): Superblock has unknown read-only compatible features (0x4) enabled.
near_misses:
  - >-
    e2fsck 1.47.0 (5-Feb-2023)
  - >-
    XFS (sdc): Mounting V5 Filesystem

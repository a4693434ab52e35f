operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'failed to mount volume /dev/*executable file not found'
  - 'format of disk "*" failed*executable file not found'
  - 'failed to run mkfs error: executable file not found'
unless:
  - 'is apparently in use by the system'
overrides:
  - filesystem-creation-failed
summary:
  en: >-
    The driver could not create a filesystem on the volume, likely because the formatting tool for
    its fsType is not installed.
  ja: ドライバーがボリュームにファイルシステムを作成できませんでした。その fsType 用のフォーマットツールがインストールされていない可能性があります。
explanation:
  en: >-
    The driver formats a device on which it finds no filesystem, using a separate tool for each
    fsType. A CSI driver needs the tool in its own image. FlexVolume drivers and in-tree plugins
    need it on the node.
  ja: ドライバーは、ファイルシステムのないデバイスを fsType ごとのツールでフォーマットします。CSI ドライバーでは自身のイメージに、FlexVolume のドライバーと in-tree プラグインではノードに、このツールが必要です。
confirm:
  command: ls /sbin /usr/sbin | grep mkfs
  en: >-
    Check whether a tool for the volume's filesystem type is listed. Run the command on the pod's
    node or, for a CSI driver, in the node plugin's container.
  ja: ボリュームのファイルシステム用のツールがあるか確認します。Pod のノード(CSI ドライバーではノードプラグインのコンテナ)で実行します。
fix:
  en: >-
    Install the formatting tool on the node, such as xfsprogs for XFS or e2fsprogs for ext4. For a
    CSI driver, use a driver image that includes the tool instead. Alternatively, provision a new
    volume with an fsType that the driver supports.
  ja: フォーマットツール(XFS なら xfsprogs、ext4 なら e2fsprogs)をノードにインストールします。CSI ドライバーでは、代わりにツールを含むイメージを使います。または、ドライバーが対応する fsType で新しいボリュームをプロビジョニングします。
risk:
  en: >-
    Once the tool is available, the driver formats the device. If the volume should already hold
    data, first stop the workload, take a snapshot and check that the PV points to the right disk.
  ja: ツールが使えるようになると、ドライバーはデバイスをフォーマットします。データがあるはずのボリュームなら、先にワークロードを停止してスナップショットを取り、PV が正しいディスクを指しているか確認してください。
lesson: volumes
sources:
  - https://github.com/kubernetes/mount-utils/blob/a6241358a7bfb2d5433d18dd868d13a1ac6fe85b/mount_linux.go
  - https://github.com/charmed-kubernetes/bundle/issues/668
  - https://github.com/rook/rook/issues/2039
examples:
  - >-
    format of disk "/dev/sdb" failed: type:("xfs")
    target:("/var/lib/kubelet/plugins/kubernetes.io/csi/pv/data/globalmount") options:("defaults")
    errcode:(executable file not found in $PATH) output:()
  - >-
    failed to mount volume /dev/rbd1 [xfs] to
    /var/lib/kubelet/plugins/ceph.rook.io/rook-ceph-system/mounts/pvc-33b4, error executable file
    not found in $PATH
near_misses:
  - >-
    format of disk "/dev/sdb" failed: type:("ext4") errcode:(exit status 1)

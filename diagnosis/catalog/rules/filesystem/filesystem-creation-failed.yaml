title: 'failed to run mkfs error: exit status 1'
operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'format of disk "*" failed'
  - 'failed to run mkfs error:'
  - 'Input/output error while writing out and closing file system'
unless:
  - 'is apparently in use by the system'
summary:
  en: >-
    The driver could not create a filesystem on the volume, likely because the device is not
    writable or the formatting tool is missing.
  ja: ドライバーがボリュームにファイルシステムを作成できませんでした。デバイスに書き込めないか、必要なツールがない可能性があります。
explanation:
  en: >-
    The driver creates a filesystem when it finds none on the device. This fails if the volume is
    mounted read-only, the storage returns I/O errors, the device file is missing, or there is no
    tool for the fsType. FlexVolume drivers need the tool, such as xfsprogs for XFS, on the node.
  ja: ドライバーは、デバイスにファイルシステムがなければ作成します。読み取り専用でのマウント、ストレージの I/O エラー、デバイスファイルの欠落、fsType 用のツールの不足があると失敗します。FlexVolume のドライバーでは、ノードにツール(XFS なら xfsprogs)が必要です。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: Read the end of the FailedMount event, which says why formatting failed.
  ja: FailedMount イベントの末尾にある、フォーマットに失敗した理由を読みます。
fix:
  en: >-
    If the volume should already hold data, stop the workload until the PV points to the
    right disk. For a new, empty volume, fix the cause in the message: install the missing
    formatting tool, choose an fsType that the driver supports, mount the volume read-write once, or
    restore the storage connection.
  ja: データがあるはずのボリュームなら、PV が正しいディスクを指すまで、ワークロードを停止します。新しい空のボリュームであれば、メッセージが示す原因に応じて、不足しているフォーマット用のツールをインストールするか、ドライバーが対応する fsType を選ぶか、一度読み書き可能でマウントするか、ストレージとの接続を直します。
  by_hand: [stop-workload, start-workload]
risk:
  en: >-
    If the driver's next attempt to create the filesystem succeeds, it overwrites the device. If the
    volume should hold data, take a snapshot before you change anything.
  ja: 再試行が成功すると、デバイスは上書きされます。データがあるはずなら、何かを変更する前にスナップショットを取ってください。
lesson: volumes
sources:
  - https://github.com/kubernetes/mount-utils/blob/a6241358a7bfb2d5433d18dd868d13a1ac6fe85b/mount_linux.go
  - https://github.com/charmed-kubernetes/bundle/issues/668
  - https://github.com/ceph/ceph-csi/issues/4050
  - https://github.com/rook/rook/issues/2039
  - https://github.com/openebs/openebs/issues/3423
examples:
  - >-
    failed to run mkfs error: exit status 1, output: mke2fs 1.45.6 (20-Mar-2020) The file /dev/rbd2
    does not exist and no size was specified.
  - >-
    mkfs.ext4: Input/output error while writing out and closing file system
near_misses:
  - >-
    Disk "/dev/sdb" appears to be unformatted, attempting to format as type: "ext4"

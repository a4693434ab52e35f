title: 'resize of device … failed: exit status 1. resize2fs output'
operation: expand
persistence: unknown
confidence: likely
patterns:
  - 'resize of device*failed*resize2fs output'
  - 'resize of device*failed*xfs_growfs output'
  - 'resize of device*failed*btrfs output'
  - 'ResizeFS.Resize - resize of format*is not supported'
  - 'NodeExpand failed to expand the volume*executable file not found'
  - 'NodeExpand failed to expand the volume*desc = exit status'
unless:
  - 'Permission denied to resize filesystem'
  - 'errors in the filesystem'
  - 'unsupported feature'
summary:
  en: >-
    The volume's filesystem could not be expanded, likely because the resize tool is missing or
    rejects the filesystem.
  ja: ボリュームのファイルシステムを拡張できませんでした。リサイズ用のツールがないか、ツールが処理を拒否した可能性があります。
explanation:
  en: >-
    After the disk is expanded, the node plugin runs resize2fs or xfs_growfs. This fails if the tool
    in the driver's image is missing or old, or if the filesystem is read-only, damaged or of an
    unsupported type. The failure can also block mounting.
  ja: ディスクの拡張後、ノードプラグインは resize2fs や xfs_growfs を実行します。ドライバーのイメージにツールがないか古い場合や、ファイルシステムが読み取り専用、破損、未対応の種類の場合は失敗します。この失敗でマウントもできなくなることがあります。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: >-
    In the events, read the resize tool's output at the end of the error. If there is only an exit
    status, look for the output in the CSI node plugin's log.
  ja: イベントで、エラーの末尾にあるリサイズ用のツールの出力を読みます。終了ステータスしかない場合は、CSI ノードプラグインのログで出力を探します。
fix:
  en: >-
    Upgrade the CSI driver if the resize tool is missing or too old. Otherwise, recreate the pod
    with the volume mounted read-write. If the tool reports filesystem errors, take a snapshot and
    repair the filesystem while it is unmounted.
  ja: リサイズ用のツールがないか古い場合は、CSI ドライバーをアップグレードします。それ以外の場合は、ボリュームを読み書き可能でマウントして Pod を再作成します。ツールがファイルシステムのエラーを報告した場合は、スナップショットを取り、アンマウントした状態でファイルシステムを修復します。
  by_hand: [stop-pods]
risk:
  en: >-
    Recreating the pod interrupts the workload. Repairing a filesystem can discard damaged files,
    and destroys data if the device is mounted anywhere.
  ja: Pod を再作成すると、ワークロードが中断します。ファイルシステムの修復で破損したファイルが失われることがあり、どこかでマウント中のデバイスに実行するとデータが壊れます。
sources:
  - https://github.com/kubernetes/mount-utils/blob/a6241358a7bfb2d5433d18dd868d13a1ac6fe85b/resizefs_linux.go
  - https://github.com/kubernetes/mount-utils/issues/12
  - https://github.com/hwameistor/hwameistor/issues/702
examples:
  - >-
    Expander.NodeExpand failed to expand the volume : rpc error: code = Internal desc = resize of
    device /dev/sdb failed: exit status 1. resize2fs output: resize2fs 1.47.0
  - >-
    MountVolume.Setup failed while expanding volume for volume "pvc-1" : Expander.NodeExpand failed
    to expand the volume : rpc error: code = Unknown desc = exit status 1
near_misses:
  - >-
    MountVolume.NodeExpandVolume succeeded for volume "data"

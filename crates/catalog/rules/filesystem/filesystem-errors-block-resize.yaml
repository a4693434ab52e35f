operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'Permission denied to resize filesystem'
  - 'There are errors in the filesystem, so online resizing is not allowed'
summary:
  en: >-
    The volume cannot be expanded, likely because its ext4 filesystem has errors.
  ja: ボリュームを拡張できません。ext4 ファイルシステムにエラーがある可能性があります。
explanation:
  en: >-
    The kernel refuses to expand a mounted ext4 filesystem that has errors, and resize2fs reports
    this as "Permission denied". Errors usually follow a node crash, a lost storage connection, or
    two nodes writing to one disk. Occasionally, the cause is instead a node plugin that lacks the
    CAP_SYS_RESOURCE capability.
  ja: カーネルはエラーのあるマウント中の ext4 の拡張を拒否し、resize2fs はこれを Permission denied と報告します。エラーの多くは、ノードのクラッシュ、ストレージとの切断、2 つのノードからの同時書き込みの後に起きます。まれに、ノードプラグインに CAP_SYS_RESOURCE がないことが原因の場合もあります。
confirm:
  command: dmesg -T | grep -iE 'ext4|I/O error'
  en: >-
    On the pod's node, look for filesystem errors on the device, and for I/O errors that point to
    the storage itself.
  ja: Pod のノードで実行します。デバイスのファイルシステムのエラーと、ストレージ自体の障害を示す I/O エラーを探します。
fix:
  en: >-
    Stop the workload and take a snapshot of the volume. With the device attached to one node and
    unmounted, run e2fsck -f. Then start the workload, and the expansion is retried. If the repair
    fails, restore a backup to a new volume.
  ja: ワークロードを停止し、ボリュームのスナップショットを取ります。デバイスを 1 つのノードにアタッチし、アンマウントした状態で e2fsck -f を実行します。その後ワークロードを起動すると、拡張が再試行されます。修復できない場合は、バックアップを新しいボリュームに復元します。
risk:
  en: >-
    Repairing a filesystem can discard damaged files, and destroys data if the device is mounted
    anywhere. Take a snapshot first and verify the device name.
  ja: ファイルシステムの修復で破損したファイルが失われることがあり、どこかでマウント中のデバイスに実行するとデータが壊れます。必ず先にスナップショットを取り、デバイス名を確認してください。
implies: scale-to-zero
lesson: volumes
sources:
  - https://github.com/dell/csm/issues/896
  - https://github.com/democratic-csi/democratic-csi/issues/392
  - https://github.com/piraeusdatastore/piraeus-operator/issues/335
examples:
  - >-
    NodeExpandVolume.NodeExpandVolume failed for volume "data" : resize of device /dev/sdb failed:
    exit status 1. resize2fs output: resize2fs: Permission denied to resize filesystem
near_misses:
  - >-
    Device /dev/sdb has errors which were corrected by fsck.
  - >-
    Filesystem at /dev/sdb is mounted on /data; on-line resizing required

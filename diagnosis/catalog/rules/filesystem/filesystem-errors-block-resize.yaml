title: Permission denied to resize filesystem
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'Permission denied to resize filesystem'
  - 'There are errors in the filesystem, so online resizing is not allowed'
  - 'Please run ''e2fsck -f'
overrides:
  - filesystem-resize-failed
summary:
  en: The volume cannot be expanded, likely because its ext4 filesystem has errors.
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
  en: Scale the workload to zero.
  ja: ワークロードを 0 にスケールします。
  action: stop-workload
then:
  - en: Take a snapshot, and attach the volume to one node without mounting it.
    ja: スナップショットを取り、ボリュームをマウントせずに 1 台のノードにアタッチします。
  - en: As root there, repair its DEVICE, which lsblk shows.
    ja: そのノードで root として、lsblk で確認したデバイス (DEVICE) を修復します。
    risky: true
    command: e2fsck -f DEVICE
  - en: Detach the volume and scale up again. The expansion is retried.
    ja: ボリュームをデタッチし、レプリカ数を元に戻します。拡張は再試行されます。
    action: start-workload
risk:
  en: A repair can discard damaged files, and destroys data if the device is mounted on any node.
  ja: 修復で破損したファイルが失われることがあります。デバイスがいずれかのノードでマウントされていると、データが破壊されます。
lesson: volumes
sources:
  - https://github.com/dell/csm/issues/896
  - https://github.com/democratic-csi/democratic-csi/issues/392
  - https://github.com/piraeusdatastore/piraeus-operator/issues/335
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-volume-filesystem-corruption.md
  - https://github.com/tytso/e2fsprogs/blob/a9f482e55f3ca384226e76fceb15f274698cce93/e2fsck/e2fsck.8.in
examples:
  - >-
    NodeExpandVolume.NodeExpandVolume failed for volume "data" : resize of device /dev/sdb failed:
    exit status 1. resize2fs output: resize2fs: Permission denied to resize filesystem
  - >-
    resize2fs 1.47.0 (5-Feb-2023) Please run 'e2fsck -f /dev/sdb' first.
near_misses:
  - >-
    Device /dev/sdb has errors which were corrected by fsck.
  - >-
    Filesystem at /dev/sdb is mounted on /data; on-line resizing required

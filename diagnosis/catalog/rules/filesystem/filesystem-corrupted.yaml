title: UNEXPECTED INCONSISTENCY; RUN fsck MANUALLY
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'found errors on device*but could not correct them'
  - 'UNEXPECTED INCONSISTENCY; RUN fsck MANUALLY'
  - 'mount*failed: Structure needs cleaning'
  - 'Unmount and run xfs_repair'
  - 'Structure needs cleaning'
  - 'Superblock checksum does not match'
  - 'Bad magic number in super-block'
  - 'Couldn''t find valid filesystem superblock'
  - 'The superblock could not be read or does not describe'
  - 'superblock is corrupt'
  - 'Corrupt group descriptor'
  - 'bitmap checksum does not match'
  - 'RUN fsck MANUALLY'
  - 'mounting fs with errors, running e2fsck is recommended'
  - 'EXT4-fs*bad block bitmap checksum'
  - 'EXT4-fs*checksum invalid'
  - 'EXT4-fs*error loading journal'
  - 'system call failed: Bad message'
  - 'mounting /dev/*failed: Bad message'
  - 'Metadata corruption detected'
  - 'Metadata CRC error detected'
  - 'Corruption of in-memory data'
  - 'Please run xfs_repair'
  - 'valuable metadata changes in a log which needs to'
unless:
  - 'No such file or directory while trying to open'
  - 'Permission denied while trying to open'
  - 'not permitted while trying to open'
  - 'busy while trying to open'
  - '/var/lib/containerd/'
  - '/var/lib/docker/overlay'
overrides:
  - filesystem-resize-failed
summary:
  en: The volume's filesystem is damaged, likely because it was not cleanly unmounted.
  ja: ボリュームのファイルシステムが破損しています。正常にアンマウントされなかった可能性があります。
explanation:
  en: >-
    Corruption usually follows a node crash, a lost storage connection, or two nodes writing to one
    disk. The automatic check at mount time repairs only minor damage. "Bad magic number" also
    appears if the device does not hold ext4. During an online expansion, a superblock checksum
    error can come from a kernel bug, and may clear when the volume is mounted again.
  ja: 破損は通常、ノードのクラッシュ、ストレージとの接続の切断、2 台のノードによる同じディスクへの書き込みの後に起こります。マウント時の自動検査で修復できるのは軽い破損だけです。「Bad magic number」は、デバイスが ext4 でない場合にも出ます。オンライン拡張中のスーパーブロックのチェックサムエラーは、カーネルの不具合が原因で、マウントし直すと解消することもあります。
confirm:
  command: dmesg -T | grep -iE 'ext4|xfs|I/O error'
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
  - en: As root there, repair its DEVICE (see lsblk). For XFS, use xfs_repair.
    ja: そのノードで root として、lsblk で確認したデバイス (DEVICE) を修復します。XFS では xfs_repair DEVICE を使います。
    risky: true
    command: e2fsck -f DEVICE
  - en: Detach it and scale up. If the repair failed, restore a backup.
    ja: ボリュームをデタッチし、レプリカ数を元に戻します。修復に失敗した場合は、バックアップから復元します。
    action: start-workload
risk:
  en: A repair can discard damaged files, and destroys data if the device is mounted on any node.
  ja: 修復で破損したファイルが失われることがあります。デバイスがいずれかのノードでマウントされていると、データが破壊されます。
lesson: volumes
sources:
  - https://github.com/kubernetes/mount-utils/blob/a6241358a7bfb2d5433d18dd868d13a1ac6fe85b/mount_linux.go
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-volume-filesystem-corruption.md
  - https://github.com/dell/csm/issues/896
  - https://github.com/democratic-csi/democratic-csi/issues/392
  - https://github.com/piraeusdatastore/piraeus-operator/issues/335
  - https://github.com/longhorn/longhorn/issues/5171
  - https://github.com/kubernetes-sigs/azuredisk-csi-driver/pull/1728
  - https://github.com/tytso/e2fsprogs/blob/a9f482e55f3ca384226e76fceb15f274698cce93/lib/ext2fs/ext2_err.et.in
  - https://github.com/kubernetes/utils/issues/141
  - https://github.com/tytso/e2fsprogs/blob/a9f482e55f3ca384226e76fceb15f274698cce93/e2fsck/e2fsck.8.in
  - https://github.com/tytso/xfsprogs/blob/9fcc120ad51ce23bae8bcdc78654082b9bd08679/man/man8/xfs_repair.8
examples:
  - >-
    MountVolume.MountDevice failed for volume "data" : rpc error: code = Internal desc = 'fsck'
    found errors on device /dev/sdb but could not correct them: /dev/sdb: UNEXPECTED INCONSISTENCY;
    RUN fsck MANUALLY.
  - >-
    mount: /var/lib/kubelet/plugins/kubernetes.io/csi/pv/data/globalmount: mount(2) system call
    failed: Structure needs cleaning.
  - >-
    Expander.NodeExpand failed to expand the volume : rpc error: code = Internal desc = resize of
    device /dev/sdc failed: exit status 1. resize2fs output: resize2fs 1.46.4 (18-Aug-2021)
    resize2fs: Superblock checksum does not match superblock while trying to open /dev/sdc
  - >-
    e2fsck: Bad magic number in super-block while trying to open /dev/sdb
near_misses:
  - >-
    Device /dev/sdb has errors which were corrected by fsck.
  - >-
    Filesystem at /dev/sdb is mounted on /data; on-line resizing required
  - >-
    dumpe2fs: Permission denied while trying to open /dev/sdb Couldn't find valid filesystem
    superblock.
causes:
  - id: filesystem-xfs-corrupted
    clues:
      - 'xfs_repair'
      - 'XFS (*corruption'
      - 'XFS (*CRC error'
      - '-t xfs'
      - 'fsType: xfs'
      - 'valuable metadata changes'
    fix:
      en: Scale the workload to zero.
      ja: ワークロードを 0 にスケールします。
      action: stop-workload
    then:
      - en: Take a snapshot, and attach the volume to one node without mounting it.
        ja: スナップショットを取り、ボリュームをマウントせずに 1 台のノードにアタッチします。
      - en: >-
          As root there, mount and unmount its DEVICE once, if possible, to replay the log. Then
          repair it.
        ja: そのノードで root として、可能であればデバイス (DEVICE) を一度マウントしてアンマウントし、ログを再生します。その後、修復します。
        risky: true
        command: xfs_repair DEVICE
      - en: Detach the volume and scale up again. If the repair failed, restore a backup.
        ja: ボリュームをデタッチし、レプリカ数を元に戻します。修復に失敗した場合は、バックアップから復元します。
        action: start-workload
    risk:
      en: >-
        A repair can discard files, and destroys a mounted filesystem. Use -L only as a last resort:
        it loses recent changes.
      ja: 修復でファイルが失われることがあり、マウント中のデバイスではデータが破壊されます。直近の変更が失われる -L は、最後の手段にしてください。
    examples:
      - >-
        ERROR: The filesystem has valuable metadata changes in a log which needs to be replayed.

title: wrong fs type, bad option, bad superblock on /dev/…, missing codepage or helper program
operation: mount
persistence: permanent
confidence: generic
patterns:
  - 'wrong fs type, bad option, bad superblock on /dev/'
  - 'can''t read superblock on /dev/'
  - 'failed to mount the volume as*it already contains'
  - 'mount: mounting /dev/*failed: Invalid argument'
  - 'VFS: Can''t find ext4 filesystem'
unless:
  - 'already contains mpath_member'
summary:
  en: >-
    The kernel refused to mount the disk, likely because fsType or a mount option does not match its
    filesystem.
  ja: カーネルがディスクのマウントを拒否しました。fsType やマウントオプションがファイルシステムと合っていない可能性があります。
explanation:
  en: >-
    mount prints this message for many causes: a different filesystem or a partition table on the
    disk, an invalid mount option, an XFS clone with a duplicate UUID, XFS features that are too new
    for the kernel, I/O errors or corruption. Only the kernel log tells them apart.
  ja: mount はさまざまな原因でこのメッセージを出します。別のファイルシステムやパーティションテーブルがある、マウントオプションが不正、XFS のクローンの UUID が重複、XFS の機能がカーネルより新しい、I/O エラーが起きている、破損している、などです。区別するにはカーネルログが必要です。
confirm:
  command: dmesg -T | tail -n 50
  en: >-
    Read the EXT4-fs or XFS line in the kernel log. Run the command on the pod's node just after a
    failed mount.
  ja: マウントの失敗直後に Pod のノードで実行し、EXT4-fs または XFS の行を読みます。
fix:
  en: >-
    Run blkid on the node. If the disk's type differs from the PV's fsType, which is immutable,
    protect the PV and then recreate it with that type.
  ja: ノードで blkid を実行します。ディスクの種類が PV の fsType と異なる場合、fsType は変更できないため、PV を保護してからその種類で再作成します。
  action: retain-pv
then:
  - en: If the types match, dmesg gives the reason, such as an invalid mount option or corruption.
    ja: 種類が一致する場合は、不正なマウントオプションや破損などの理由を dmesg で確認します。
risk:
  en: >-
    Do not reformat the disk, because its data is often intact. Recreating a PV without Retain can
    delete it.
  ja: データは無事なことが多いため、ディスクを再フォーマットしないでください。Retain にせずに PV を再作成すると、ディスクが削除されることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes/mount-utils/blob/a6241358a7bfb2d5433d18dd868d13a1ac6fe85b/mount_linux.go
  - https://github.com/osbuild/osbuild/issues/877
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-mount-failure-with-xfs-filesystem.md
  - https://github.com/hetznercloud/csi-driver/issues/286
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/2808
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-volume-filesystem-corruption.md
  - https://github.com/tytso/e2fsprogs/blob/a9f482e55f3ca384226e76fceb15f274698cce93/e2fsck/e2fsck.8.in
examples:
  - >-
    mount: /var/lib/kubelet/plugins/kubernetes.io/csi/pv/data/globalmount: wrong fs type, bad
    option, bad superblock on /dev/sdb, missing codepage or helper program, or other error.
  - >-
    failed to mount the volume as "ext4", it already contains xfs. Mount error: mount failed: exit
    status 32
  - >-
    mount: mounting /dev/disk/by-id/scsi-0HC_Volume_18550592 on
    /var/lib/kubelet/pods/d096/volumes/kubernetes.io~csi/data/mount failed: Invalid argument
near_misses:
  - >-
    mount: wrong fs type, bad option, bad superblock on 10.0.0.5:/export, missing codepage or helper
    program
causes:
  - id: filesystem-superblock-unreadable
    clues:
      - 'can''t read superblock'
    summary:
      en: >-
        The disk cannot be read, likely because a storage outage cut it off or damaged its
        filesystem.
      ja: ディスクを読み取れません。ストレージの障害で接続が切れたか、ファイルシステムが破損した可能性があります。
    fix:
      en: Check that the storage is healthy. If the error persists, scale the workload to zero.
      ja: ストレージが正常であることを確認します。エラーが続く場合は、ワークロードを 0 にスケールします。
      action: stop-workload
    then:
      - en: Take a snapshot, and attach the volume to one node without mounting it.
        ja: スナップショットを取り、ボリュームをマウントせずに 1 台のノードにアタッチします。
      - en: As root there, repair its DEVICE, which lsblk shows. For XFS, use xfs_repair DEVICE.
        ja: そのノードで root として、lsblk で確認したデバイス (DEVICE) を修復します。XFS では xfs_repair DEVICE を使います。
        risky: true
        command: e2fsck -f DEVICE
      - en: Detach the volume and scale up again.
        ja: ボリュームをデタッチし、レプリカ数を元に戻します。
        action: start-workload
    risk:
      en: >-
        A repair can discard damaged files, and destroys data if the device is mounted on any node.
      ja: 修復で破損したファイルが失われることがあります。デバイスがいずれかのノードでマウントされていると、データが破壊されます。
    examples:
      - >-
        mount: /var/lib/kubelet/plugins/kubernetes.io/csi/pv/data/globalmount: can't read superblock
        on /dev/sdi

operation: mount
persistence: permanent
confidence: generic
patterns:
  - 'wrong fs type, bad option, bad superblock on /dev/'
  - 'can''t read superblock on /dev/'
  - 'failed to mount the volume as*it already contains'
unless:
  - 'already contains mpath_member'
summary:
  en: >-
    The kernel refused to mount the disk, likely because fsType or a mount option does not match the
    filesystem, or the filesystem is damaged.
  ja: カーネルがディスクのマウントを拒否しました。fsType やマウントオプションがファイルシステムと合っていないか、破損している可能性があります。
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
    First run blkid on the node. If the disk's filesystem type differs from the PV's fsType,
    recreate the PV with that type. Otherwise, follow the kernel log. If it reports an invalid mount
    option, remove the option. For a duplicate XFS UUID, add the nouuid mount option. For unknown
    features, use a newer kernel. For corruption, take a snapshot before repairing the filesystem.
  ja: まずノードで blkid を実行します。ディスクのファイルシステムの種類が PV の fsType と異なる場合は、その種類で PV を再作成します。それ以外の場合は、カーネルログに従います。不正なマウントオプションがあれば外します。XFS の UUID が重複していれば、マウントオプション nouuid を追加します。未知の機能とあれば新しいカーネルを使い、破損とあれば修復の前にスナップショットを取ります。
risk:
  en: >-
    Do not reformat the disk, because its data is often intact. If you recreate the PV, first set
    its reclaim policy to Retain. If you disable XFS's duplicate UUID check, never mount the same
    disk twice, because that corrupts the filesystem.
  ja: データは無事なことが多いため、ディスクを再フォーマットしないでください。fsType を変更するために PV を置き換える前に、回収ポリシーを Retain にしてください。XFS の UUID の重複チェックを無効にして同じディスクを二重にマウントすると、ファイルシステムが破損します。
lesson: volumes
sources:
  - https://github.com/kubernetes/mount-utils/blob/a6241358a7bfb2d5433d18dd868d13a1ac6fe85b/mount_linux.go
  - https://github.com/osbuild/osbuild/issues/877
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-mount-failure-with-xfs-filesystem.md
examples:
  - >-
    mount: /var/lib/kubelet/plugins/kubernetes.io/csi/pv/data/globalmount: wrong fs type, bad
    option, bad superblock on /dev/sdb, missing codepage or helper program, or other error.
  - >-
    failed to mount the volume as "ext4", it already contains xfs. Mount error: mount failed: exit
    status 32
near_misses:
  - >-
    mount: wrong fs type, bad option, bad superblock on 10.0.0.5:/export, missing codepage or helper
    program

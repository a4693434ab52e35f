operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'found errors on device*but could not correct them'
  - 'UNEXPECTED INCONSISTENCY; RUN fsck MANUALLY'
  - 'mount*failed: Structure needs cleaning'
  - 'Unmount and run xfs_repair'
summary:
  en: >-
    The volume cannot be mounted, likely because its filesystem is corrupted.
  ja: ボリュームをマウントできません。ファイルシステムが破損している可能性があります。
explanation:
  en: >-
    Corruption usually follows a node crash, a lost storage connection, or two nodes writing to one
    disk. The automatic check at mount time repairs only minor damage.
  ja: 破損の多くは、ノードのクラッシュ、ストレージとの切断、2 つのノードからの同時書き込みの後に起きます。マウント時の自動検査で直せるのは軽微な破損だけです。
confirm:
  command: dmesg -T | grep -iE 'ext4|xfs|I/O error'
  en: >-
    On the pod's node, look for filesystem errors on the device, and for I/O errors that point to
    the storage itself.
  ja: Pod のノードで実行します。デバイスのファイルシステムのエラーと、ストレージ自体の障害を示す I/O エラーを探します。
fix:
  en: >-
    Stop the workload and take a snapshot of the volume. With the device attached to one node and
    unmounted, run e2fsck -f for ext4 or xfs_repair for XFS. If that fails, restore a backup to a
    new volume. If you have no backup and the XFS log cannot be replayed, run xfs_repair -L.
  ja: ワークロードを停止し、ボリュームのスナップショットを取る。デバイスを 1 つのノードにアタッチし、アンマウントした状態で、ext4 なら e2fsck -f、XFS なら xfs_repair を実行します。直らない場合は、バックアップを新しいボリュームに復元します。バックアップがなく、XFS のログを再生できない場合は、xfs_repair -L を実行します。
risk:
  en: >-
    Repairing a filesystem can discard damaged files, and destroys data if the device is mounted
    anywhere. Take a snapshot first and verify the device name. Discarding the XFS log (xfs_repair
    -L) loses the latest changes, so do that only as a last resort.
  ja: ファイルシステムの修復で破損したファイルが失われることがあり、どこかでマウント中のデバイスに実行するとデータが壊れます。必ず先にスナップショットを取り、デバイス名を確認してください。XFS のログの破棄(xfs_repair -L)は直近の変更を失うため、最後の手段にしてください。
implies: scale-to-zero
lesson: volumes
sources:
  - https://github.com/kubernetes/mount-utils/blob/a6241358a7bfb2d5433d18dd868d13a1ac6fe85b/mount_linux.go
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-volume-filesystem-corruption.md
  - https://github.com/dell/csm/issues/896
  - https://github.com/democratic-csi/democratic-csi/issues/392
  - https://github.com/piraeusdatastore/piraeus-operator/issues/335
examples:
  - >-
    MountVolume.MountDevice failed for volume "data" : rpc error: code = Internal desc = 'fsck'
    found errors on device /dev/sdb but could not correct them: /dev/sdb: UNEXPECTED INCONSISTENCY;
    RUN fsck MANUALLY.
  - >-
    mount: /var/lib/kubelet/plugins/kubernetes.io/csi/pv/data/globalmount: mount(2) system call
    failed: Structure needs cleaning.
near_misses:
  - >-
    Device /dev/sdb has errors which were corrected by fsck.
  - >-
    Filesystem at /dev/sdb is mounted on /data; on-line resizing required

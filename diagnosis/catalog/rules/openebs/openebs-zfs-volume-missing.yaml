title: 'zfs get mountpoint failed, cannot open ''…'': dataset does not exist'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'zfs get mountpoint failed*dataset does not exist'
  - 'special device /dev/zvol/* does not exist'
  - 'could not set the mountpoint*dataset does not exist'
  - 'desc = zfsvolumes.zfs.openebs.io "*" not found'
summary:
  en: >-
    OpenEBS ZFS cannot find the volume on the node, likely because its pool is not imported or the
    dataset or zvol is missing.
  ja: OpenEBS ZFS がノードでボリュームを見つけられません。プールがインポートされていないか、データセットや zvol がない可能性があります。
explanation:
  en: >-
    The dataset name comes from the ZFSVolume, which may be wrong if it was written by hand. A Block
    PVC from a StorageClass with fstype zfs can be provisioned as a dataset, which has no /dev/zvol
    device.
  ja: 名前は ZFSVolume から決まるため、手動で作成した場合は誤っていることがあります。fstype が zfs の StorageClass で Block の PVC を作ると、/dev/zvol のデバイスを持たないデータセットが作成されることがあります。
confirm:
  command: zfs list -o name,type
  en: On the volume's node, look for the name in the message and check its type.
  ja: ボリュームのノードで実行し、メッセージにある名前とその種類を確認します。
fix:
  en: >-
    Import the pool. If the dataset has another name, unmount it, set mountpoint=legacy unless it is
    a zvol, and create a ZFSVolume and a PV that match it. For Block PVCs, use a StorageClass whose
    fstype is not zfs. Restore a destroyed dataset from a backup.
  ja: プールをインポートします。データセットの名前が異なる場合は、アンマウントし、zvol 以外では mountpoint=legacy を設定してから、それに合う ZFSVolume と PV を作成します。Block の PVC には、fstype が zfs ではない StorageClass を使います。削除されたデータセットはバックアップから復元します。
risk:
  en: >-
    Do not create a new pool on the original pool's disks, because that destroys the existing
    volumes. Never delete a ZFSVolume manually, because that destroys its dataset. If you create a
    PV for an existing dataset, set its reclaim policy to Retain.
  ja: 既存のボリュームが破壊されるため、元のプールのディスクに新しいプールを作成しないでください。ZFSVolume を削除するとデータセットも破棄されるため、手動では削除しないでください。既存のデータセット用に PV を作成する場合は、回収ポリシーを Retain にしてください。
lesson: volumes
sources:
  - https://github.com/openebs/zfs-localpv/issues/252
  - https://github.com/openebs/zfs-localpv/issues/538
  - https://github.com/openebs/zfs-localpv/pull/145
  - https://github.com/openebs/zfs-localpv/issues/550
  - https://github.com/openebs/zfs-localpv/blob/d52f9a9a57313ff3f252f5c57f6f7cfe96f9a389/docs/import-existing-volume.md
examples:
  - >-
    rpc error: code = Internal desc = zfs get mountpoint failed, cannot open 'main/data': dataset
    does not exist
  - >-
    zfs: mount failed err : could not set the mountpoint, cannot open 'zfspv-pool1/pvc-ce4c':
    dataset does not exist
  - >-
    MountVolume.SetUp failed for volume "pv-data-2" : rpc error: code = Internal desc =
    zfsvolumes.zfs.openebs.io "vm-102-disk-0" not found
near_misses:
  - >-
    cannot open 'tank/home': dataset does not exist

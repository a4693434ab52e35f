title: 'zfs: could not create volume … out of space'
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'zfs: could not create volume*out of space'
overrides:
  - openebs-zfs-create-failed
summary:
  en: >-
    OpenEBS ZFS cannot create the volume because the ZFS pool on the node does not have enough free
    space.
  ja: ノードの ZFS プールに十分な空きがないため、OpenEBS ZFS がボリュームを作成できません。
explanation:
  en: >-
    A thick-provisioned volume reserves its full size when it is created. That size must be
    available in the pool or dataset that the StorageClass's poolname parameter names. Snapshots and
    the reservations of other volumes reduce the available space.
  ja: シックプロビジョニングのボリュームは、作成時に全容量を予約します。StorageClass の poolname パラメーターが指すプールまたはデータセットに、その容量の空きが必要です。スナップショットやほかのボリュームの予約も空き容量を減らします。
confirm:
  command: zfs list -o name,used,available,quota
  en: On the node, compare the pool's AVAIL value with the size that the PVC requests.
  ja: ノードで実行し、プールの AVAIL を PVC の要求容量と比べます。
fix:
  en: >-
    Free up space in the pool or add disks to it. Alternatively, create a PVC that requests less
    storage.
  ja: プールの空きを確保するか、ディスクを追加します。または、要求容量の小さい PVC を作成します。
  by_hand: [create-volume]
risk:
  en: >-
    Adding a disk to a pool overwrites that disk. If you free up space by destroying datasets or
    snapshots, first check that no PV or VolumeSnapshot uses them.
  ja: プールに追加したディスクは上書きされます。データセットやスナップショットを削除して空きを確保する場合は、PV や VolumeSnapshot が使っていないことを先に確認してください。
lesson: volumes
sources:
  - https://github.com/openebs/zfs-localpv/issues/309
  - https://github.com/openebs/zfs-localpv/blob/d52f9a9a57313ff3f252f5c57f6f7cfe96f9a389/pkg/zfs/zfs_util.go
examples:
  - >-
    zfs: could not create volume tank/pvc-1f0c cmd [create -V 107374182400 tank/pvc-1f0c] error:
    cannot create 'tank/pvc-1f0c': out of space
near_misses:
  - >-
    zfs: could not create volume tank/pvc-1f0c cmd [create -V 107374182400 tank/pvc-1f0c] error:
    cannot create 'tank/pvc-1f0c': no such pool 'tank'

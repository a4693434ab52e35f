title: invalid value specified for ceph.dir.subvolume
operation: provision
persistence: permanent
confidence: likely
patterns:
  - 'invalid value specified for ceph.dir.subvolume'
summary:
  en: >-
    CephFS cannot create or open subvolumes, likely because a parent directory such as /volumes/csi
    is itself marked as a subvolume.
  ja: CephFS がサブボリュームを作成したり開いたりできません。/volumes/csi などの親ディレクトリ自体がサブボリュームとしてマークされている可能性があります。
explanation:
  en: >-
    Subvolumes cannot be nested. A ceph fs subvolume command with an empty or malformed name can
    mark the parent, after which provisioning and new mounts fail for the whole group.
  ja: サブボリュームは入れ子にできません。空の名前や不正な名前で ceph fs subvolume コマンドを実行すると親がマークされることがあり、その後はグループ全体でプロビジョニングと新しいマウントが失敗します。
confirm:
  command: ceph fs subvolume info FS_NAME SUBVOLUME_NAME --group_name csi
  en: >-
    In the Rook toolbox, query an existing subvolume. The same error confirms that the cause is in
    CephFS. Replace FS_NAME and SUBVOLUME_NAME with fsName and subvolumeName from an existing PV.
  ja: 既存の PV の fsName と subvolumeName を指定し、Rook のツールボックスで実行します。同じエラーが出れば、原因は CephFS にあります。
fix:
  en: >-
    Mount the root of the filesystem as an administrator, and run setfattr -n ceph.dir.subvolume -v
    0 on three directories: the mount point itself, and volumes and volumes/csi under it.
  ja: 管理者としてファイルシステムのルートをマウントし、ルート、volumes、volumes/csi の各ディレクトリに setfattr -n ceph.dir.subvolume -v 0 を実行します。
risk:
  en: >-
    Clear the ceph.dir.subvolume attribute only on the parent directories (/, /volumes and
    /volumes/csi in CephFS), not on the csi-vol directories below them.
  ja: ceph.dir.subvolume 属性を解除するのは親ディレクトリ(ルート、volumes、volumes/csi)だけにし、その下の csi-vol のディレクトリは変更しないでください。
sources:
  - https://github.com/ceph/ceph-csi/issues/1939
  - https://github.com/ceph/ceph-csi/issues/3952
  - https://github.com/ceph/ceph/pull/53989
  - https://github.com/ceph/ceph/pull/36472
examples:
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Internal desc = rados:
    ret=-22, Invalid argument: "invalid value specified for ceph.dir.subvolume"
near_misses:
  - >-
    setfattr -n ceph.dir.subvolume -v 0 group/subvol2

title: code = InvalidArgument desc = volume not found
operation: provision
persistence: permanent
confidence: likely
patterns:
  - 'pool not found: pool'
  - 'failed to provision volume*pool not found'
  - 'code = InvalidArgument desc = volume not found'
  - 'rbd: error opening pool*No such file or directory'
  - 'subvolume group ''*'' does not exist'
  - 'Subvolume group ''*'' not found'
  - '(exit status 2) occurred while running ceph args*fs get'
  - 'invalid pool layout'
  - 'need a valid data pool'
  - 'failed to create rbd image: RBD image not found'
context:
  - 'ceph'
  - 'rbd'
  - 'subvolume group'
  - 'pool not found: pool'
  - 'invalid pool layout'
  - 'need a valid data pool'
summary:
  en: >-
    Ceph CSI cannot find where to store the volume, likely because the pool, filesystem, subvolume
    group or RADOS namespace does not exist.
  ja: Ceph CSI がボリュームの保存先を見つけられません。プール、ファイルシステム、サブボリュームグループ、RADOS 名前空間のいずれかが存在しない可能性があります。
explanation:
  en: >-
    For CephFS, "volume not found" refers to fsName, and the pool parameter must be one of that
    filesystem's data pools, such as myfs-replicated or myfs-data0. In Rook, the CephBlockPool or
    CephFilesystem may be missing or not ready. Recent Ceph CSI releases do not create the subvolume
    group (csi by default). A configured radosNamespace must already exist.
  ja: CephFS の「volume not found」は fsName を指します。pool には myfs-replicated や myfs-data0 など、そのデータプールを指定する必要があります。Rook では、CephBlockPool や CephFilesystem がないか、準備できていない場合があります。最近の Ceph CSI は、サブボリュームグループ(デフォルトは csi)を作成しません。設定した radosNamespace は事前に存在している必要があります。
confirm:
  command: ceph osd pool ls
  en: >-
    Check that the StorageClass's pool and fsName exist. In the Rook toolbox or on a Ceph host, this
    command lists the pools, and ceph fs ls lists the filesystems.
  ja: Rook の toolbox か Ceph のホストでこのコマンドと ceph fs ls を実行し、名前を StorageClass の pool、fsName と比べます。
fix:
  en: >-
    Create the pool or filesystem that the StorageClass names (in Rook, a CephBlockPool or
    CephFilesystem), or use a StorageClass with the existing names. If the Rook resource exists,
    read the operator's log. Create a missing radosNamespace with rbd namespace create.
  ja: StorageClass が指定するプールまたはファイルシステム (Rook では CephBlockPool または CephFilesystem) を作成するか、既存の名前を指定した StorageClass を使います。Rook のリソースが存在する場合は、Operator のログを読みます。radosNamespace がない場合は、rbd namespace create で作成します。
lesson: volumes
sources:
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Troubleshooting/ceph-csi-common-issues.md
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/internal/util/errors.go
  - https://github.com/ceph/ceph-csi/issues/3607
  - https://github.com/ceph/ceph-csi/issues/4548
  - https://github.com/rook/rook/issues/4012
  - https://github.com/ceph/ceph-csi/issues/1496
  - https://github.com/rook/rook/issues/11272
  - https://github.com/ceph/ceph-csi/issues/2781
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/deploy/csi-config-map-sample.yaml
examples:
  - >-
    failed to provision volume with StorageClass "csi-cephfs-sc": rpc error: code = InvalidArgument
    desc = volume not found
  - >-
    rpc error: code = InvalidArgument desc = an error (exit status 2) occurred while running ceph
    args: [-m 192.0.2.1:6789 --id admin fs get myfs --format=json]
  - >-
    rados: ret=-22, Invalid argument: "invalid pool layout 'replicapool' -- need a valid data pool"
  - >-
    rpc error: code = Internal desc = failed to create rbd image: RBD image not found
near_misses:
  - >-
    failed to provision volume with StorageClass "zfs": rpc error: code = Internal desc = pool not
    found
causes:
  - id: ceph-subvolume-group-missing
    clues:
      - 'subvolume group ''csi'' does not exist'
    summary:
      en: >-
        Ceph CSI cannot create the volume, likely because the subvolume group csi was never created.
        Recent releases do not create it.
      ja: Ceph CSI がボリュームを作成できません。サブボリュームグループ csi が未作成の可能性があります。最近のリリースは自動では作成しません。
    fix:
      en: >-
        Create the group in the Rook toolbox or on a Ceph host. FS_NAME is the StorageClass's
        fsName.
      ja: Rook の toolbox または Ceph のホストでグループを作成します。FS_NAME は StorageClass の fsName です。
      command: ceph fs subvolumegroup create FS_NAME csi
    examples:
      - >-
        failed to provision volume with StorageClass "csi-cephfs-sc": rpc error: code = Internal
        desc = rados: ret=-2, No such file or directory: "subvolume group 'csi' does not exist"

operation: provision
persistence: permanent
confidence: likely
patterns:
  - 'rados: ret=-1, Operation not permitted'
  - 'rados: ret=1, Operation not permitted'
  - 'rbd: ret=-1, Operation not permitted'
  - 'RADOS permission error'
  - 'RADOS permission denied'
  - 'ceph mount failed with (1) Operation not permitted'
  - 'rbd: map failed: (1) Operation not permitted'
  - 'rbd: map failed: (13) Permission denied'
  - 'mds_namespace*mount error 13 = Permission denied'
  - 'rados: ret=-13, Permission denied'
  - 'rados: ret=13, Permission denied'
  - '-t ceph*mount error 13 = Permission denied'
  - '(exit status 13) occurred while running ceph args'
overrides:
  - ceph-cephfs-no-mds
summary:
  en: >-
    Ceph denied the request, likely because the user or key in the Secret is wrong or the user lacks
    the required capabilities.
  ja: Ceph がリクエストを拒否しました。Secret のユーザーやキーが誤っているか、ユーザーに必要な権限(caps)がない可能性があります。
explanation:
  en: >-
    A denial while connecting usually means a wrong key, a key from an earlier cluster, values that
    were base64-encoded twice, or a user ID with the "client." prefix. A denial after connecting
    means that the user's capabilities (caps) do not cover the pool or filesystem. CephFS also needs
    mgr caps and access to the metadata pool.
  ja: 接続時の拒否は通常、キーの誤り、以前のクラスターのキー、二重に base64 エンコードされた値、"client." が付いたユーザー ID が原因です。接続後の拒否は、caps がプールやファイルシステムを対象にしていないことを示します。CephFS では mgr の caps とメタデータプールへのアクセスも必要です。
confirm:
  command: kubectl describe storageclass STORAGE_CLASS
  en: >-
    Find the provisioner Secret or, for mounts, the node-stage Secret (a static PV specifies its
    own). Have a Ceph administrator check the Secret's user and key, and that user's caps.
  ja: provisioner の Secret、マウントの場合は node-stage の Secret を特定します(静的な PV では PV 自体に指定があります)。そのユーザー、キー、caps を Ceph の管理者に確認してもらいます。
fix:
  en: >-
    In the Secret, set the user ID (without the "client." prefix) and its current key,
    base64-encoded only once. Then grant any missing capabilities with ceph auth caps. RBD needs
    "profile rbd" for mon, and "profile rbd pool=POOL" for osd and mgr. For CephFS, follow
    docs/capabilities.md in the ceph-csi repository; metadata= and data= take the filesystem name,
    not a pool name.
  ja: >-
    "client." を付けないユーザー ID と現在のキーを、base64 エンコードが二重にならないように Secret に保存する。次に、足りない caps を ceph auth caps で付与します。RBD では mon に "profile rbd"、osd と mgr に "profile rbd pool=POOL" が必要です。CephFS では ceph-csi リポジトリの docs/capabilities.md に従い、metadata= と data= にはプール名ではなくファイルシステム名を指定します。
risk:
  en: >-
    If you change a user's capabilities with ceph auth caps, include the existing ones, because the
    command replaces them all. Never set the CSI driver's capabilities on client.admin, which would
    lose its administrative access.
  ja: ceph auth caps はユーザーの caps をすべて置き換えるため、既存の caps も含めて指定してください。client.admin は管理権限を失うため、CSI ドライバー用の caps を設定しないでください。
lesson: volumes
sources:
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/docs/capabilities.md
  - https://github.com/ceph/ceph-csi/issues/3746
  - https://github.com/ceph/ceph-csi/issues/4563
  - https://github.com/ceph/ceph-csi/issues/5195
  - https://github.com/ceph/ceph-csi/issues/996
  - https://github.com/rook/rook/issues/15544
  - https://github.com/rook/rook/issues/4494
  - https://github.com/kubernetes/kubernetes/issues/79757
  - https://github.com/eip-work/kuboard-press/issues/273
examples:
  - >-
    failed to provision volume with StorageClass "csi-cephfs-sc": rpc error: code = Internal desc =
    rados: ret=-1, Operation not permitted
  - >-
    rpc error: code = InvalidArgument desc = an error (exit status 13) occurred while running ceph
    args: [-m 10.0.0.1:6789 --id admin fs get cephfs]
near_misses:
  - >-
    librados: client.admin authentication error (110) Connection timed out
  - >-
    mount error(13): Permission denied

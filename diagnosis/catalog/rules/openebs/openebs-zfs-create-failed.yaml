title: 'zfs: volume creation failed'
operation: provision
persistence: unknown
confidence: likely
patterns:
  - 'zfs: volume creation failed'
  - 'zfs: could not create volume'
summary:
  en: >-
    OpenEBS ZFS cannot create the volume, likely because the StorageClass's pool is missing or full
    on the node.
  ja: OpenEBS ZFS がボリュームを作成できません。StorageClass のプールがノードにないか、満杯である可能性があります。
explanation:
  en: >-
    The node plugin runs the host's zfs command and writes that command's error to its own log, not
    to the PVC's events. The StorageClass's poolname parameter must name an existing pool or dataset
    with enough free space. The plugin also fails if it cannot find the zfs binary, as on NixOS or
    Talos.
  ja: ノードプラグインはホストの zfs コマンドを実行し、そのエラーを PVC のイベントではなく自身のログに出力します。StorageClass の poolname パラメーターは、十分な空きのある既存のプールまたはデータセットを指す必要があります。NixOS や Talos のように zfs のバイナリが見つからない場合も失敗します。
confirm:
  command: kubectl logs -n openebs -l app=openebs-zfs-node -c openebs-zfs-plugin --tail=100
  en: >-
    Check the node plugin's log for the output of zfs create. Older installations use the
    kube-system namespace.
  ja: zfs create の出力を探します。古いインストールでは Namespace が kube-system です。
fix:
  en: >-
    Correct poolname, import the pool or free up space. Create the pool only if it never existed. In
    allowedTopologies, list the nodes that have the pool. If the zfs binary is not found, set the
    chart's zfs.bin value to its path.
  ja: poolname を修正するか、プールをインポートするか、空きを確保します。プールの作成は、元から存在しない場合に限ります。プールのあるノードを allowedTopologies に指定します。zfs が見つからない場合は、チャートの値 zfs.bin にパスを設定します。
risk:
  en: >-
    Creating a pool overwrites its disks. Check first whether an existing pool only needs to be
    imported.
  ja: プールを作成するとディスクは上書きされます。既存のプールをインポートするだけで済まないか、先に確認してください。
lesson: volumes
sources:
  - https://github.com/openebs/zfs-localpv/issues/617
  - https://github.com/openebs/zfs-localpv/blob/d52f9a9a57313ff3f252f5c57f6f7cfe96f9a389/pkg/zfs/volume.go
  - https://github.com/openebs/zfs-localpv/blob/d52f9a9a57313ff3f252f5c57f6f7cfe96f9a389/pkg/zfs/zfs_util.go
examples:
  - >-
    failed to provision volume with StorageClass "openebs-zfspv": rpc error: code = Internal desc =
    not able to provision the volume, nodes [worker-1], err : zfs: volume creation failed
near_misses:
  - >-
    zfs: volume pvc-1f0c created

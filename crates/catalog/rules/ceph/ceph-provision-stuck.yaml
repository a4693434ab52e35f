operation: provision
persistence: unknown
confidence: generic
patterns:
  - 'failed to provision volume*deadline exceeded'
  - 'failed to provision volume*DeadlineExceeded'
  - 'an operation with the given Volume ID pvc-*already exists'
  - 'waiting for a volume to be created*csi.ceph.com'
  - 'Slow GRPC call /csi.v1.Controller/CreateVolume'
  - 'CreateVolume failed*DeadlineExceeded'
context:
  - 'csi.ceph.com'
  - 'rook-ceph'
  - 'ceph-block'
  - 'cephfs'
  - 'csi-rbd'
  - 'ceph-rbd'
  - 'ceph-csi'
  - 'Req-ID: pvc-'
  - 'rbd_util.go'
  - 'Slow GRPC call'
unless:
  - 'MountVolume.'
  - 'MapVolume.'
summary:
  en: >-
    Ceph CSI has not created the volume, likely because it cannot reach Ceph, too few OSDs are up,
    or its provisioner is stuck or down.
  ja: Ceph CSI がボリュームを作成していません。Ceph に接続できないか、稼働中の OSD が足りないか、provisioner が応答しないか停止している可能性があります。
explanation:
  en: >-
    Requests hang if monitors or OSDs are unreachable, placement groups (PGs) are inactive, or no
    CephFS metadata server is active. Retries then report that an operation already exists. If the
    PVC has no Provisioning event after a minute, the provisioner is down or its name differs from
    the one in the StorageClass. Rook prefixes that name with the operator's namespace.
  ja: モニターや OSD に接続できない場合、プレイスメントグループ(PG)が inactive の場合、active な CephFS メタデータサーバーがない場合はリクエストが応答せず、再試行では操作がすでに存在すると報告されます。1 分たっても PVC に Provisioning イベントがなければ、provisioner が停止しているか、名前が StorageClass の指定と異なります。Rook は名前の先頭に operator の Namespace を付けます。
confirm:
  command: ceph status
  en: >-
    In the Rook toolbox or on a Ceph host, look for missing OSDs, inactive PGs and slow ops. If Ceph
    is healthy, check the provisioner pods and the network.
  ja: Rook の toolbox か Ceph のホストで実行し、OSD の不足、inactive な PG、slow ops を探します。Ceph が正常なら、provisioner Pod とネットワークを確認します。
fix:
  en: >-
    Make sure that the provisioner pods are running and can reach Ceph: check the monitor addresses
    in the CSI ConfigMap, and allow TCP ports 3300, 6789 and 6800-7568. If fewer hosts have OSDs
    than the pool's replicated.size, add OSDs. If you created an RBD pool manually, initialize it
    with rbd pool init. Then restart the provisioner pods.
  ja: provisioner Pod が動作し、Ceph に接続できるようにする。CSI の ConfigMap にあるモニターのアドレスを確認し、TCP 3300、6789、6800-7568 を許可します。OSD のあるホストがプールの replicated.size より少なければ、OSD を追加します。手動で作成した RBD プールは rbd pool init で初期化します。その後、provisioner Pod を再起動します。
risk:
  en: >-
    If you add OSDs with Rook, it formats every empty device that matches the CephCluster's storage
    settings.
  ja: Rook は、CephCluster の storage 設定に一致する空のデバイスをすべて使用します。
lesson: volumes
sources:
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Troubleshooting/ceph-csi-common-issues.md
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Troubleshooting/ceph-common-issues.md
  - https://github.com/ceph/ceph-csi/issues/4009
  - https://github.com/rook/rook/issues/10504
  - https://github.com/ceph/ceph-csi/issues/3746
  - https://github.com/ceph/ceph-csi/issues/1062
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/internal/csi-common/utils.go
examples:
  - >-
    failed to provision volume with StorageClass "csi-rbd-sc": rpc error: code = Aborted desc = an
    operation with the given Volume ID pvc-4383ea14 already exists
  - >-
    failed to provision volume with StorageClass "rook-ceph-block": rpc error: code =
    DeadlineExceeded desc = context deadline exceeded
  - >-
    waiting for a volume to be created, either by external provisioner "rook-ceph.rbd.csi.ceph.com"
    or manually created by system administrator
  - >-
    ID: 21 Req-ID: pvc-4541 GRPC error: rpc error: code = Aborted desc = an operation with the given
    Volume ID pvc-4541 already exists
near_misses:
  - >-
    failed to provision volume with StorageClass "gp3": rpc error: code = DeadlineExceeded desc =
    context deadline exceeded

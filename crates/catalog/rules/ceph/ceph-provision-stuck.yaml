operation: provision
persistence: unknown
confidence: generic
patterns:
  - 'failed to provision volume*deadline exceeded'
  - 'failed to provision volume*DeadlineExceeded'
  - 'an operation with the given Volume ID pvc-*already exists'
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
overrides:
  - ceph-provisioner-waiting
summary:
  en: >-
    Ceph CSI has not created the volume, likely because it cannot reach Ceph or too few OSDs are up.
  ja: Ceph CSI がボリュームを作成していません。Ceph に接続できないか、稼働中の OSD が足りない可能性があります。
explanation:
  en: >-
    A request to create a volume hangs if the monitors or OSDs are unreachable, placement groups
    (PGs) are inactive, or no CephFS metadata server is active. The request times out, and retries
    report that an operation already exists.
  ja: モニターや OSD に接続できない場合、プレイスメントグループ(PG)が inactive の場合、active な CephFS メタデータサーバーがない場合は、ボリュームの作成リクエストが応答しません。リクエストはタイムアウトし、再試行では操作がすでに存在すると報告されます。
confirm:
  command: ceph status
  en: >-
    In the Rook toolbox or on a Ceph host, check whether Ceph is healthy. Look for missing OSDs,
    inactive PGs and slow operations.
  ja: Rook の toolbox か Ceph のホストで、Ceph が正常かを確認します。OSD の不足、inactive な PG、slow ops を探します。
fix:
  en: >-
    If Ceph is unhealthy, fix that first. For example, add OSDs if fewer hosts have them than the
    pool's replicated.size. If Ceph is healthy, check the monitor addresses in the CSI ConfigMap,
    and allow TCP ports 3300, 6789 and 6800-7568 from the provisioner pods. A manually created RBD
    pool also needs rbd pool init. Finally, restart the provisioner pods.
  ja: Ceph が正常でなければ、先にそれを解消する。たとえば、OSD のあるホストがプールの replicated.size より少なければ OSD を追加します。正常であれば、CSI の ConfigMap にあるモニターのアドレスを確認し、provisioner Pod からの TCP 3300、6789、6800-7568 を許可します。手動で作成した RBD プールには rbd pool init も必要です。最後に provisioner Pod を再起動します。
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
    ID: 21 Req-ID: pvc-4541 GRPC error: rpc error: code = Aborted desc = an operation with the given
    Volume ID pvc-4541 already exists
near_misses:
  - >-
    failed to provision volume with StorageClass "gp3": rpc error: code = DeadlineExceeded desc =
    context deadline exceeded

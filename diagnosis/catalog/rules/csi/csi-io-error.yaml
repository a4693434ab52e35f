title: mount failed…Input/output error
operation: any-driver-call
persistence: unknown
confidence: generic
patterns:
  - 'input/output error'
  - ': I/O error'
  - 'stale file handle'
  - 'stale NFS file handle'
unless:
  - 'format of disk'
  - 'mkfs'
  - 'mke2fs'
  - 'rbd: map failed'
  - 'mount error('
  - 'nvme-fabrics'
  - 'nvme connect'
  - 'attach failed: IO error'
overrides:
  - csi-backend-server-error
  - nfs-provision-timeout
summary:
  en: >-
    The driver got an I/O error or a stale mount, likely because the node lost its connection to the
    storage.
  ja: ドライバーで I/O エラーが起きたか、マウントが無効になっています。ノードとストレージの接続が切れた可能性があります。
explanation:
  en: >-
    When a disk, storage server or FUSE process fails, calls on its device or mount fail too. An
    existing mount often stays broken after the storage recovers, until it is mounted again. A full
    storage pool or a damaged filesystem causes the same error.
  ja: ディスク、ストレージサーバー、FUSE のプロセスに障害が起きると、そのデバイスやマウントへの操作も失敗します。既存のマウントは、ストレージが復旧しても、マウントし直すまで使えないことがよくあります。ストレージプールの容量不足やファイルシステムの破損でも同じエラーになります。
confirm:
  command: dmesg -T | tail -n 100
  en: >-
    On the node of the pod or the driver, look for I/O errors, a lost connection or a filesystem
    shutdown.
  ja: Pod またはドライバーのノードで、I/O エラー、接続の切断、ファイルシステムのシャットダウンを探します。
fix:
  en: >-
    Make sure that the storage is healthy and reachable. If a mount still fails, scale the workload
    to zero.
  ja: ストレージが正常で、到達できることを確認します。それでもマウントに失敗する場合は、ワークロードを 0 にスケールします。
  action: stop-workload
then:
  - en: >-
      When its pods are gone, scale back to the previous number of replicas to mount the volume
      afresh.
    ja: Pod がなくなったら、元のレプリカ数に戻して、ボリュームをマウントし直します。
    action: start-workload
risk:
  en: Scaling to zero stops every replica, and writes that have not reached the storage are lost.
  ja: 0 にスケールすると、すべてのレプリカが停止し、ストレージに届いていない書き込みは失われます。
sources:
  - https://github.com/ceph/ceph-csi/issues/568
  - https://github.com/kubernetes-csi/csi-driver-smb/issues/419
examples:
  - >-
    MountVolume.SetUp failed for volume "pvc-3f1a" : rpc error: code = Internal desc = mount failed:
    input/output error
near_misses:
  - >-
    ls: reading directory '.': Input/output error

title: An operation with the given Volume ID … already exists
operation: any-driver-call
persistence: unknown
confidence: generic
patterns:
  - 'An operation with the given Volume*already exists'
  - 'An operation with the given volume*is already in progress'
unless:
  - 'MountVolume.SetUp'
  - 'MountVolume.MountDevice'
  - 'MountVolume.WaitForAttach'
  - 'MapVolume.'
  - 'failed to provision volume'
  - 'AttachVolume.Attach'
summary:
  en: >-
    An earlier call for this volume has not finished, likely because the CSI driver is waiting for
    slow or unreachable storage.
  ja: このボリュームに対する先の呼び出しが終わっていません。ストレージが遅いか到達できず、CSI ドライバーが応答を待っている可能性があります。
explanation:
  en: >-
    The driver runs one operation per volume and rejects retries until it ends. The message is the
    same for creating, mounting, expanding, unmounting and deleting. A large clone or a filesystem
    check eventually finishes, but a blocked connection may not.
  ja: ドライバーはボリュームごとに 1 つの操作だけを実行し、終わるまで再試行を拒否します。作成、マウント、拡張、アンマウント、削除のどれでも同じメッセージになります。大きなクローンやファイルシステムの検査はいずれ終わりますが、通信が遮断されていると終わらないことがあります。
confirm:
  command: kubectl get pods -A -o wide | grep -i csi
  en: >-
    In the driver's log, find the first call for this volume ID that has no response. The call's
    last log line shows what it is waiting for. The command lists the driver's pods.
  ja: ドライバーのログで、このボリューム ID への呼び出しのうち応答のない最初のものを探します。その最後の行から、何を待っているかがわかります。
fix:
  en: >-
    Wait a few minutes. If the error persists, check the storage system's health, and check DNS,
    routes and firewall rules between the driver's pod and the storage. If the call still hangs,
    restart the driver's pod.
  ja: 数分待ちます。続く場合は、ストレージの状態と、ドライバーの Pod からの DNS、経路、ファイアウォールを確認します。それでも呼び出しが終わらなければ、その Pod を再起動します。
risk:
  en: >-
    Restarting a node plugin interrupts a running fsck or mkfs and breaks the plugin's FUSE mounts,
    so check for those first.
  ja: ノードプラグインを再起動すると、実行中の fsck や mkfs が中断され、FUSE のマウントが壊れます。事前に確認してください。
lesson: volumes
sources:
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/internal/util/idlocker.go
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Troubleshooting/ceph-csi-common-issues.md
  - https://github.com/kubernetes-csi/csi-driver-nfs/issues/649
examples:
  - >-
    GRPC error: rpc error: code = Aborted desc = An operation with the given Volume ID 42 already
    exists
  - >-
    UnmountVolume.TearDown failed for volume "data" : kubernetes.io/csi: Unmounter.TearDownAt
    failed: rpc error: code = Aborted desc = An operation with the given Volume ID pvc-1 already
    exists
near_misses:
  - >-
    MountVolume.MountDevice failed for volume "data" : rpc error: code = Aborted desc = An operation
    with the given Volume ID 42 already exists

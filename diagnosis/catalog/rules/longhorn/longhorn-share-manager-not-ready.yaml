title: Waiting for volume share to be available
operation: attach
persistence: unknown
confidence: likely
patterns:
  - 'Waiting for volume share to be available'
  - 'Waiting with nfs server start, volume is not attached'
  - 'share not yet available'
  - 'longhorn_recov_init :CLIENT ID :FATAL'
overrides:
  - longhorn-attach-timeout
summary:
  en: >-
    The Longhorn ReadWriteMany volume is not exported yet, likely because its share-manager pod is
    not ready.
  ja: Longhorn の ReadWriteMany ボリュームがまだエクスポートされていません。share-manager Pod の準備ができていない可能性があります。
explanation:
  en: >-
    Longhorn attaches an RWX volume to a share-manager pod, which exports it over NFS. A short wait
    is normal, and a large new volume takes longer. If the error persists, the pod cannot be
    scheduled, the volume cannot attach to the pod's node, or multipathd has claimed the device
    there.
  ja: Longhorn は RWX ボリュームを share-manager Pod にアタッチし、NFS でエクスポートします。短い待ち時間は正常で、大きな新規ボリュームでは長くなります。続く場合は、Pod をスケジュールできないか、Pod のノードにボリュームをアタッチできないか、そのノードで multipathd がデバイスを占有しています。
confirm:
  command: kubectl logs -n longhorn-system share-manager-PV_NAME --tail=50
  en: >-
    Check the share-manager log. "in use by the system" or "mount point busy" points to multipathd.
    "volume is not attached" points to the volume's replicas or engine.
  ja: >-
    "in use by the system" や "mount point busy" なら multipathd、"volume is not attached" ならボリュームのレプリカかエンジンが原因と考えられます。
fix:
  en: >-
    Depending on the share-manager pod's log or events, blacklist Longhorn devices in
    /etc/multipath.conf, start iscsid on the pod's node, or provide disk space for the replicas.
    Each node that mounts the volume also needs an NFSv4 client. If the log mentions
    longhorn_recov_init, check DNS and access to longhorn-recovery-backend on TCP 9503.
  ja: share-manager Pod のログやイベントに応じて、/etc/multipath.conf で Longhorn のデバイスを除外するか、そのノードで iscsid を起動するか、レプリカ用のディスク容量を確保します。ボリュームをマウントする各ノードには NFSv4 クライアントも必要です。longhorn_recov_init のエラーでは、DNS と、longhorn-recovery-backend の TCP 9503 への接続を確認します。
risk:
  en: >-
    If you blacklist devices in /etc/multipath.conf, a pattern that is too broad also disables
    multipathing for the node's SAN disks.
  ja: /etc/multipath.conf でデバイスを除外する場合、範囲が広すぎるとノードの SAN ディスクのマルチパスも無効になります。
lesson: volumes
sources:
  - https://github.com/longhorn/longhorn/issues/6429
  - https://github.com/longhorn/longhorn/issues/3583
  - https://github.com/longhorn/longhorn/issues/4486
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/controller/volume_attachment_controller.go
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/docs/1.12.0/nodes-and-volumes/volumes/rwx-volumes.md
  - https://github.com/longhorn/longhorn/issues/3615
  - https://github.com/longhorn/longhorn/issues/5954
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-4d77" : rpc error: code = Internal desc = volume
    pvc-4d77 failed to attach to node worker-3 with attachmentID csi-6c59: Waiting for volume share
    to be available
  - >-
    nfs-ganesha-29[main] longhorn_recov_init :CLIENT ID :FATAL :HTTP call error: res=-1 ((null))
    level=error msg="NFS server exited with error" encrypted=false error="ganesha.nfsd failed with
    error: exit status 2, output: " volume=pvc-1
near_misses:
  - >-
    level=info msg="Listening on share manager gRPC server :9600"
  - >-
    Readiness probe failed: cat: /var/run/ganesha.pid: No such file or directory

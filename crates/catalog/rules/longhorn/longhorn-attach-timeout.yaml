operation: attach
persistence: unknown
confidence: generic
patterns:
  - 'failed to attach to node*with attachmentID'
  - 'DeadlineExceeded desc = volume pvc-*failed to attach to node'
  - 'Aborted desc = The volume pvc-* is attaching'
  - 'denied { dac_override } for*comm="iscsiadm"'
  - 'Failed to init frontend: device'
  - 'Failed to startup frontend'
unless:
  - 'volume share to be available'
  - 'attached to different node'
summary:
  en: >-
    Longhorn did not attach the volume in time, likely because its engine cannot start on the node
    or cannot reach the replicas.
  ja: Longhorn がボリュームを時間内にアタッチできませんでした。ノードでエンジンを起動できないか、エンジンがレプリカに接続できない可能性があります。
explanation:
  en: >-
    The engine runs in the node's instance-manager pod and uses the host's iSCSI initiator. Common
    causes are a stopped iscsid, a missing iscsi_tcp module, an SELinux denial, a broken pod
    network, a leftover attachment from the Longhorn UI, or a stuck longhorn-manager. One timeout
    after a reboot is normal.
  ja: エンジンはノードの instance-manager Pod で動き、ホストの iSCSI イニシエーターを使います。よくある原因は、iscsid の停止、iscsi_tcp モジュールの不足、SELinux による拒否、Pod ネットワークの障害、Longhorn UI で行ったアタッチの残り、longhorn-manager の停滞です。再起動後に一度タイムアウトするのは正常です。
confirm:
  command: >-
    kubectl logs -n longhorn-system -l longhorn.io/component=instance-manager --prefix --tail=100
  en: >-
    Look for lines with the volume's name, especially iscsiadm errors and failed connections to
    replicas.
  ja: ボリューム名を含む行、特に iscsiadm のエラーとレプリカへの接続の失敗を探します。
fix:
  en: >-
    Load iscsi_tcp, start iscsid and check pod traffic between nodes. For SELinux denials, upgrade
    open-iscsi beyond 2.1.4 or apply Longhorn's workaround. If the volume was attached manually,
    detach it in the Longhorn UI. Otherwise, restart the node's longhorn-manager pod, scale the
    workload to zero, wait until the VolumeAttachment disappears, and scale it up again.
  ja: iscsi_tcp を読み込み、iscsid を起動し、ノード間の Pod の通信を確認する。SELinux による拒否には、open-iscsi を 2.1.4 より新しくするか、Longhorn の回避策を適用します。手動のアタッチは Longhorn UI でデタッチします。それ以外は、ノードの longhorn-manager Pod を再起動し、VolumeAttachment が消えるまでワークロードを 0 にスケールしてから戻します。
risk:
  en: >-
    Scaling to zero stops the workload. Detaching a mounted volume loses unwritten data. Avoid
    restarting an instance-manager pod, because that interrupts every volume that the pod serves.
  ja: スケールダウン中はサービスが停止します。マウント中のボリュームをデタッチすると、未書き込みのデータが失われます。instance-manager Pod の再起動は、その全ボリュームを中断するため避けてください。
implies: scale-to-zero
lesson: volumes
sources:
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/csi/controller_server.go
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-volume-attachment-fails-due-to-selinux-denials.md
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-iscsiadm-no-route-to-host.md
  - https://github.com/longhorn/longhorn/issues/10452
  - https://github.com/longhorn/longhorn/issues/1146
  - https://github.com/longhorn/longhorn/issues/7313
  - https://github.com/longhorn/longhorn/issues/2101
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-volumes-stuck-in-attach-detach-loop-when-using-longhorn-on-okd.md
  - https://github.com/longhorn/longhorn/issues/2533
  - https://github.com/longhorn/longhorn/issues/4959
  - https://github.com/longhorn/longhorn/issues/13420
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-a61c" : rpc error: code = DeadlineExceeded desc =
    volume pvc-a61c failed to attach to node worker-1 with attachmentID csi-7d35aaa5
  - >-
    AttachVolume.Attach failed for volume "pvc-e6d9" : rpc error: code = Aborted desc = The volume
    pvc-e6d9 is attaching
  - >-
    level=error msg="Failed to init frontend: device pvc-3d4d
  - >-
    level=error msg="Failed to startup frontend" error="timeout executing: /usr/bin/nsenter [nsenter
    --mount=... --net=... iscsiadm -m node -T iqn.2019-10.io.longhorn:pvc-1 -p 10.244.202.57
    --login]"
near_misses:
  - >-
    volume pvc-4d77 failed to attach to node worker-3 with attachmentID csi-6c59: Waiting for volume
    share to be available

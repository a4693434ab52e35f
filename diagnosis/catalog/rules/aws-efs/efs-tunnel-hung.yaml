title: 'nfs: server 127.0.0.1 not responding, timed out'
operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'nfs: server 127.0.0.1 not responding'
  - 'SIGKILL has been sent to the potential unhealthy stunnel'
context:
  - 'efs.csi.aws.com'
  - '-t efs'
  - 'efs-utils'
  - 'mount.efs'
  - 'Could not mount "fs-'
  - 'efs-csi'
  - 'efs-proxy'
  - 'stunnel'
  - 'kernel: nfs: server 127.0.0.1 not responding, timed out'
overrides:
  - nfs-server-not-responding
summary:
  en: >-
    An NFS mount through a local proxy hangs, likely because the EFS TLS tunnel (stunnel or
    efs-proxy) on the node died or is stuck.
  ja: ローカルのプロキシを経由する NFS マウントがハングしています。ノードの EFS の TLS トンネル (stunnel または efs-proxy) が停止したか、応答していない可能性があります。
explanation:
  en: >-
    The tunnel runs in the efs-csi-node pod. It can be killed for lack of memory, or fail to start
    again after a restart or upgrade. Blocking TCP port 2049 causes the same message. If you do not
    use EFS, check the NFS proxy or server on that node.
  ja: トンネルは efs-csi-node Pod 内で動きます。メモリ不足で強制終了されたり、再起動やアップグレードの後に復帰しなかったりします。TCP 2049 が遮断されている場合も同じメッセージになります。EFS を使っていない場合は、そのノードの NFS プロキシやサーバーを確認します。
confirm:
  command: kubectl describe pods -n kube-system -l app=efs-csi-node
  en: Look for restarts and OOMKilled on the affected node.
  ja: 該当ノードでの再起動と OOMKilled を確認します。
fix:
  en: Restart the workload to remount the volume.
  ja: ワークロードを再起動して、ボリュームをマウントし直します。
  action: restart-workload
then:
  - en: >-
      If it stays stuck, drain, reboot and uncordon the node. To prevent this, raise the memory
      limit of efs-csi-node and upgrade the driver.
    ja: 止まったままの場合は、ノードをドレインして再起動し、uncordon します。再発を防ぐには、efs-csi-node のメモリ制限を引き上げ、ドライバーをアップグレードします。
    by_hand: [drain-node]
risk:
  en: >-
    Writes that have not reached EFS are lost, and cannot be backed up. Draining deletes emptyDir
    data. Updating the driver can hang existing EFS mounts, so drain each node first.
  ja: EFS に届いていない書き込みは失われ、バックアップもできません。ドレインすると emptyDir のデータが削除されます。ドライバーを更新すると既存の EFS マウントが応答しなくなることがあるため、先に各ノードをドレインしてください。
sources:
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/616
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/1270
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/1560
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/1571
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/docs/faq.md
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/973
examples:
  - >-
    kernel: nfs: server 127.0.0.1 not responding, timed out
  - >-
    WARNING - Connection timeout for
    /var/lib/kubelet/pods/798b/volumes/kubernetes.io~csi/pvc-1/mount after 30 sec, SIGKILL has been
    sent to the potential unhealthy stunnel 22, restarting a new stunnel process.
near_misses:
  - >-
    kernel: nfs: server 10.0.0.5 not responding, timed out

operation: attach
persistence: unknown
confidence: generic
patterns:
  - 'timeout for volume /subscriptions/'
  - 'timed out waiting for external-attacher of disk.csi.azure.com'
  - 'attach failed for volume*deadline exceeded'
context:
  - 'disk.csi.azure.com'
  - 'kubernetes.io/azure-disk'
  - 'Microsoft.Compute/disks'
  - 'azuredisk'
  - 'managed-csi'
  - 'managed-premium'
  - 'compute.DisksClient'
summary:
  en: >-
    Attaching the Azure Disk timed out, likely because Azure is slow to update the node's VM or is
    throttling requests.
  ja: Azure Disk のアタッチがタイムアウトしました。Azure での VM の更新が遅いか、リクエストがスロットリングされている可能性があります。
explanation:
  en: >-
    Disk changes on one VM run one after another, so attaches queue when many pods move. The timeout
    can also hide a lasting error: a missing role on the disk, expired cluster credentials, a VM in
    the Failed state, or a controller that is not running.
  ja: 1 台の VM へのディスク操作は順番に実行されるため、多数の Pod が移動するとアタッチが滞ります。ディスクへのロール不足、クラスターの認証情報の期限切れ、Failed 状態の VM、コントローラーの停止など、持続的なエラーが隠れている場合もあります。
confirm:
  command: kubectl describe volumeattachment | grep -A3 'Attach Error'
  en: >-
    Check the VolumeAttachment for an attach error, which is Azure's own message. If the command
    prints nothing, the attach operation is still running or never started.
  ja: アタッチエラーがあれば、それが Azure からのメッセージです。出力がなければ、アタッチは実行中か、開始されていません。
fix:
  en: >-
    Wait a few minutes. If the timeout persists, fix the error shown in the VolumeAttachment or the
    Azure activity log: grant the cluster's identity the Contributor role on the disk, renew expired
    credentials, update a Failed VM with az vmss update-instances, or restore
    csi-azuredisk-controller.
  ja: 数分待つ。続く場合は、VolumeAttachment や Azure のアクティビティログのエラーに応じて、クラスターの ID にディスクの Contributor を付与する、期限切れの認証情報を更新する、Failed の VM を az vmss update-instances で更新する、csi-azuredisk-controller を復旧する、のいずれかを行います。
risk:
  en: >-
    Updating a VM instance or the AKS credentials can restart or reimage nodes, which erases
    node-local data. Drain the nodes first, and uncordon them afterward.
  ja: インスタンスや AKS の認証情報を更新すると、ノードが再起動または再イメージ化され、ノード上のデータが消えることがあります。先に drain し、終わったら uncordon してください。
lesson: volumes
sources:
  - https://github.com/Azure/AKS/issues/2979
  - https://github.com/Azure/AKS/issues/2797
  - https://github.com/kubernetes-sigs/cloud-provider-azure/issues/1742
  - https://github.com/andyzhangx/demo/blob/a5bc48e/issues/azuredisk-issues.md
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : Attach timeout for volume
    /subscriptions/0000/resourceGroups/rg/providers/Microsoft.Compute/disks/pvc-1f0c
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : timed out waiting for external-attacher of
    disk.csi.azure.com CSI driver to attach volume
    /subscriptions/0000/resourceGroups/rg/providers/Microsoft.Compute/disks/pvc-1f0c
near_misses:
  - >-
    AttachVolume.Attach succeeded for volume "pvc-1f0c" disk.csi.azure.com

operation: attach
persistence: permanent
confidence: certain
fault: volume-limit
patterns:
  - 'maximum number of data disks allowed to be attached'
  - 'could not find enough disk luns'
summary:
  en: >-
    The Azure Disk could not be attached because the node already has the maximum number of data
    disks for its VM size.
  ja: Azure Disk をアタッチできません。ノードのデータディスク数が VM サイズの上限に達しています。
explanation:
  en: >-
    Each VM size has a fixed number of data disk slots. The scheduler counts only the volumes that
    Kubernetes knows about, so disks that were attached by hand or are still detaching can fill the
    remaining slots.
  ja: データディスクのスロット数は VM サイズごとに決まっています。スケジューラーは Kubernetes が把握しているボリュームしか数えないため、手動でアタッチしたディスクやデタッチ中のディスクが残りのスロットを埋めることがあります。
confirm:
  command: kubectl describe csinode NODE_NAME
  en: >-
    Compare the count for disk.csi.azure.com with the limit in the message and with the VM's data
    disks in Azure.
  ja: disk.csi.azure.com の Count を、メッセージの上限および Azure 上の VM のデータディスク数と比較します。
fix:
  en: >-
    If no node has a free disk slot, add nodes or a node pool with a larger VM size. Once a slot is
    available, cordon the full node, delete the pod so that it is rescheduled, and then uncordon the
    node.
  ja: 空きスロットのあるノードがなければ、ノードを増やすか、より大きい VM サイズのノードプールを追加する。空きがあれば、上限に達したノードを cordon し、Pod を削除して再スケジュールさせてから、ノードを uncordon します。
risk:
  en: >-
    Adding nodes or using larger ones increases cost.
  ja: ノードの追加や大型化には費用がかかります。
lesson: volumes
sources:
  - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/051c368bc34a352ef8041b35156c0ed7fc3c020a/support/azure/azure-kubernetes/storage/fail-to-mount-azure-disk-volume.md
  - https://github.com/kubernetes-sigs/azuredisk-csi-driver/blob/d983d613b/pkg/azuredisk/azure_controller_common.go
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Attach
    volume /subscriptions/0000/resourceGroups/rg/providers/Microsoft.Compute/disks/pvc-1f0c to
    instance aks-pool-1-vmss000000 failed with Code="OperationNotAllowed" Message="The maximum
    number of data disks allowed to be attached to a VM of this size is 4."
near_misses:
  - >-
    0/8 nodes are available: 8 node(s) exceed max volume count.

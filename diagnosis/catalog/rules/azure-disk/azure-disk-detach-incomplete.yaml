title: is currently being detached or the last detach operation failed
operation: attach
persistence: unknown
confidence: certain
patterns:
  - 'AttachDiskWhileBeingDetached'
  - 'is currently being detached or the last detach operation failed'
  - 'is in ToBeDetached state on node'
summary:
  en: >-
    The Azure Disk could not be attached because an earlier disk detach is still running or has
    failed.
  ja: Azure Disk をアタッチできません。以前のディスクのデタッチが実行中か、失敗しています。
explanation:
  en: >-
    Azure rejects disk changes on a VM while one of its disks is stuck detaching. That disk can be a
    different one from the volume in the event. In-tree plugins before Kubernetes 1.15 caused this
    often, and left the VM in the Failed state.
  ja: VM のいずれかのディスクがデタッチ中のままだと、Azure はその VM のディスク変更を拒否します。対象はイベントのボリュームとは別のディスクの場合もあります。Kubernetes 1.15 より前の in-tree プラグインではこれが頻発し、VM が Failed 状態になることがありました。
confirm:
  command: az vmss list-instances -g RESOURCE_GROUP -n VMSS_NAME -o table
  en: >-
    Check whether the VM's ProvisioningState is Failed or Updating. Replace RESOURCE_GROUP with the
    node resource group, and VMSS_NAME with the VM's scale set. For a standalone VM, use az vm show
    instead.
  ja: VM の ProvisioningState が Failed または Updating かを確認します。ノードリソースグループと、VM のスケールセットを指定します。スケールセットに属さない VM では、代わりに az vm show を使います。
fix:
  en: >-
    If the VM is in the Failed state, or has been Updating for more than a few minutes, update it so
    that Azure reapplies its disk list. Run az vmss update-instances for a scale set instance, or az
    vm update for a standalone VM. If the cluster uses the old in-tree plugin, upgrade to the CSI
    driver.
  ja: VM が Failed 状態か、数分以上 Updating のままの場合は、VM を更新してディスクの一覧を再適用させます。スケールセットのインスタンスには az vmss update-instances、単独の VM には az vm update を実行します。古い in-tree プラグインを使っている場合は、CSI ドライバーにアップグレードします。
risk:
  en: >-
    Updating the node's VM in Azure can restart or reimage it, and reimaging erases node-local data.
    Drain the node first.
  ja: Azure でノードの VM を更新すると、再起動や再イメージ化が起こることがあり、再イメージ化ではノード上のデータが消えます。先にノードを drain してください。
lesson: volumes
sources:
  - https://github.com/Azure/AKS/issues/1278
  - https://github.com/kubernetes/kubernetes/issues/78657
  - https://github.com/andyzhangx/demo/blob/a5bc48e/issues/azuredisk-issues.md
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Attach
    volume /subscriptions/0000/resourceGroups/rg/providers/Microsoft.Compute/disks/pvc-1f0c to
    instance aks-pool-1-vmss000000 failed with Code="AttachDiskWhileBeingDetached" Message="Cannot
    attach data disk 'pvc-77' to VM 'aks-pool-1-vmss_0' because the disk is currently being detached
    or the last detach operation failed."
near_misses:
  - >-
    AttachVolume.Attach succeeded for volume "pvc-1f0c" disk.csi.azure.com

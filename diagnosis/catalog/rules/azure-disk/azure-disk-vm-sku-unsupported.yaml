title: the VM size … does not support the storage account type
operation: attach
persistence: permanent
confidence: certain
patterns:
  - 'does not support the storage account type'
  - 'only when additionalCapabilities.ultraSSDEnabled is set'
  - 'storage account type*is not supported for VM size'
context:
  - 'disk.csi.azure.com'
  - 'kubernetes.io/azure-disk'
  - 'Microsoft.Compute/disks'
  - 'azuredisk'
  - 'managed-csi'
  - 'managed-premium'
  - 'compute.DisksClient'
  - 'attach failed for volume'
  - 'FailedAttachVolume'
  - 'Attach volume*to instance'
  - 'Volume not found, failed with'
  - 'failed to get azure instance id'
  - 'attachError'
  - 'azureDisk - Error checking if volumes'
summary:
  en: The Azure Disk could not be attached because the node's VM does not support its disk type.
  ja: Azure Disk をアタッチできません。ノードの VM が、そのディスクの種類に対応していません。
explanation:
  en: >-
    Premium disks need a VM size with premium storage, usually marked by an s, as in
    Standard_D4s_v5. Ultra disks need a node pool that has Ultra SSD enabled. The scheduler checks
    neither requirement.
  ja: Premium ディスクには、Standard_D4s_v5 のように通常 s が付く、Premium Storage 対応の VM サイズが必要です。Ultra ディスクには Ultra SSD を有効にしたノードプールが必要です。スケジューラーはどちらも確認しません。
confirm:
  command: kubectl get nodes -L node.kubernetes.io/instance-type
  en: Check whether the VM size of the pod's node supports the disk type in the message.
  ja: Pod のノードの VM サイズが、メッセージのディスクの種類に対応しているかを確認します。
fix:
  en: >-
    Add a node pool whose VM size supports premium storage, and select it with a nodeSelector. For
    Ultra disks, create the pool with --enable-ultra-ssd. For new volumes, you can instead use a
    supported skuName such as Standard_LRS.
  ja: Premium Storage 対応の VM サイズでノードプールを追加し、nodeSelector で指定します。Ultra ディスクの場合は --enable-ultra-ssd を付けます。新しいボリュームでは、代わりに Standard_LRS など対応している skuName を使う方法もあります。
risk:
  en: >-
    Adding a node pool increases cost. Do not delete a Bound PVC to change its disk type, because
    that can delete its data.
  ja: ノードプールの追加には費用がかかります。データが削除されることがあるため、ディスクの種類を変える目的で Bound の PVC を削除しないでください。
lesson: volumes
sources:
  - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/051c368bc34a352ef8041b35156c0ed7fc3c020a/support/azure/azure-kubernetes/storage/fail-to-mount-azure-disk-volume.md
  - https://github.com/microsoft/lisa/pull/689
  - https://github.com/Azure/azure-xplat-cli/issues/3008
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Attach
    volume /subscriptions/0000/resourceGroups/rg/providers/Microsoft.Compute/disks/pvc-1f0c to
    instance aks-pool-1-vmss000000 failed with Requested operation cannot be performed because the
    VM size Standard_D2_v2 does not support the storage account type Premium_LRS of disk 'pvc-1f0c'.
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Attach
    volume /subscriptions/0000/resourceGroups/rg/providers/Microsoft.Compute/disks/pvc-1f0c to
    instance aks-pool-1-vmss000000 failed with StorageAccountType UltraSSD_LRS can be used only when
    additionalCapabilities.ultraSSDEnabled is set.
near_misses:
  - >-
    az vm create: Storage account type 'Premium_LRS' is not supported for VM size Standard_D1_v2.
  - >-
    disk.csi.azure.com: Ephemeral OS disk is not supported for VM size Standard_F2.

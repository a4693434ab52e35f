title: 'invalid disk URI: /subscriptions/'
operation: attach
persistence: permanent
confidence: certain
patterns:
  - 'invalid disk URI'
  - 'is not a valid ARM resource ID'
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
  - 'invalid disk URI'
summary:
  en: >-
    The Azure Disk operation failed because the PV's disk URI is not a valid managed disk resource
    ID.
  ja: Azure Disk の操作に失敗しました。PV のディスク URI がマネージドディスクの正しいリソース ID ではありません。
explanation:
  en: >-
    The PV's volumeHandle or diskURI must have the form
    /subscriptions/ID/resourceGroups/GROUP/providers/Microsoft.Compute/disks/NAME. A disk name alone
    or the URL of an unmanaged VHD does not work. Old driver versions also require the capital G in
    resourceGroups.
  ja: volumeHandle や diskURI は /subscriptions/ID/resourceGroups/GROUP/providers/Microsoft.Compute/disks/NAME の形式にする必要があります。名前だけの指定やアンマネージド VHD の URL は使えません。古いバージョンでは小文字の resourcegroups も拒否されます。
confirm:
  command: kubectl describe pv PV_NAME
  en: >-
    Check VolumeHandle or DiskURI. A URL that ends in .vhd is an unmanaged disk. Any other value
    must exactly match the managed disk's resource ID.
  ja: VolumeHandle または DiskURI を確認します。.vhd で終わる URL はアンマネージドディスクです。それ以外の値は、マネージドディスクのリソース ID と完全に一致する必要があります。
fix:
  en: >-
    If the disk is an unmanaged VHD, first convert it to a managed disk. Recreate the PV with the
    managed disk's full resource ID, exactly as az disk show prints it.
  ja: アンマネージドの VHD であれば、先にマネージドディスクに変換します。az disk show が表示するとおりの完全なリソース ID で、PV を再作成します。
  by_hand: [recreate-pv]
risk:
  en: >-
    A PV's volume source cannot be edited. Before you recreate the PV or its PVC, set
    persistentVolumeReclaimPolicy to Retain, or the data can be deleted.
  ja: PV のボリュームソースは変更できません。PV や PVC を再作成する前に persistentVolumeReclaimPolicy を Retain にしてください。そうしないとデータが削除されることがあります。
lesson: volumes
sources:
  - https://github.com/andyzhangx/demo/blob/a5bc48e/issues/azuredisk-issues.md
  - https://github.com/kubernetes-sigs/azuredisk-csi-driver/blob/d983d613b/pkg/azureutils/azure_disk_utils.go
  - https://github.com/rancher/rancher/issues/19216
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : invalid disk URI:
    /subscriptions/0000/resourcegroups/rg/providers/Microsoft.Compute/disks/pvc-1f0c
near_misses:
  - >-
    disk.csi.azure.com: rpc error: code = NotFound desc = Volume not found, failed with error:
    Retriable: true, HTTPStatusCode: 503

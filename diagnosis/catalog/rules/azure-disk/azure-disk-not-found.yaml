title: The Resource 'Microsoft.Compute/disks/…' under resource group '…' was not found
operation: attach
persistence: permanent
confidence: certain
patterns:
  - 'Microsoft.Compute/disks/*under resource group*was not found'
  - 'NotFound*Disk * is not found'
  - 'Volume not found, failed with error*ResourceNotFound'
  - 'DiskBlobNotFound'
context:
  - 'disk.csi.azure.com'
  - 'kubernetes.io/azure-disk'
  - 'Microsoft.Compute/disks'
  - 'azuredisk'
  - 'managed-csi'
  - 'managed-premium'
  - 'compute.DisksClient'
unless:
  - 'VolumeFailedDelete'
  - 'failed to provision volume'
  - 'ProvisioningFailed'
  - 'already deleted'
  - 'DeleteVolume'
summary:
  en: >-
    The Azure Disk could not be attached because the disk in the message does not exist at that
    resource ID.
  ja: Azure Disk をアタッチできません。メッセージのディスクが、そのリソース ID に存在しません。
explanation:
  en: >-
    The disk was deleted or moved, or the PV has the wrong ID. Deleting an AKS cluster deletes the
    disks in its node resource group. A deleted disk that the VM still lists also blocks other
    disks.
  ja: ディスクが削除または移動されたか、PV の ID が誤っています。AKS クラスターを削除すると、ノードリソースグループのディスクも削除されます。削除済みのディスクが VM に残っていると、ほかのディスクもアタッチできません。
confirm:
  command: az disk list -g RESOURCE_GROUP -o table
  en: >-
    Check whether the disk is listed. Use the resource group in the message (RESOURCE_GROUP).
  ja: メッセージのリソースグループを指定します。該当するディスクが一覧にありません。
fix:
  en: >-
    If the disk exists elsewhere, create a PV with its current resource ID. If it was deleted,
    restore it from a snapshot or backup. If the missing disk is not this PV's, remove its entry
    from the VM's data disks.
  ja: ディスクが別の場所にある場合は、現在のリソース ID で PV を作成します。削除されている場合は、スナップショットやバックアップから復元します。この PV とは別のディスクの場合は、VM のデータディスクからその項目を取り除きます。
values:
  RESOURCE_GROUP: "under resource group '*' was not found"
risk:
  en: >-
    A PV's volume source cannot be edited. Before you recreate the PV or its PVC, set
    persistentVolumeReclaimPolicy to Retain, or the data can be deleted. Removing the wrong entry
    from a VM's data disks detaches a disk that is in use.
  ja: PV のボリュームソースは変更できません。PV や PVC を再作成する前に persistentVolumeReclaimPolicy を Retain にしてください。そうしないとデータが削除されることがあります。VM のデータディスクから取り除く項目を誤ると、使用中のディスクがデタッチされます。
lesson: volumes
sources:
  - https://github.com/kubernetes/kubernetes/pull/88444
  - https://github.com/kubernetes/kubernetes/issues/107405
  - https://github.com/andyzhangx/demo/blob/a5bc48e/issues/azuredisk-issues.md
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = NotFound desc = Volume not
    found, failed with error: HTTPStatusCode: 404, RawError:
    {"error":{"code":"ResourceNotFound","message":"The Resource 'Microsoft.Compute/disks/pvc-1f0c'
    under resource group 'rg' was not found."}}
near_misses:
  - >-
    disk.csi.azure.com: rpc error: code = NotFound desc = Volume not found, failed with error:
    Retriable: true, HTTPStatusCode: 503
  - >-
    azureDisk - disk(pvc-1f0c) is already deleted: The Resource 'Microsoft.Compute/disks/pvc-1f0c'
    under resource group 'rg' was not found.

title: Addition of a blob based disk to VM with managed disks
operation: attach
persistence: permanent
confidence: certain
patterns:
  - 'Addition of a blob based disk to VM with managed disks'
  - 'Addition of a managed disk to a VM with blob based disks'
summary:
  en: >-
    The Azure Disk could not be attached because a VM cannot mix managed and unmanaged (blob-based)
    disks.
  ja: Azure Disk をアタッチできません。1 台の VM でマネージドディスクとアンマネージド(BLOB ベース)ディスクは併用できません。
explanation:
  en: >-
    The in-tree plugin creates an unmanaged disk when the StorageClass's kind parameter is Shared or
    Dedicated, and a managed disk when it is Managed. The disk must be of the same kind as the
    node's OS disk. Azure retired unmanaged disks on March 31, 2026.
  ja: in-tree プラグインは、StorageClass の kind が Shared または Dedicated ならアンマネージドディスクを、Managed ならマネージドディスクを作成します。この種類はノードの OS ディスクと一致している必要があります。アンマネージドディスクは 2026 年 3 月 31 日に廃止されました。
confirm:
  command: kubectl describe pv PV_NAME
  en: Check the PV's DiskURI. If it ends in .vhd, the disk is unmanaged.
  ja: DiskURI が .vhd で終わっていれば、アンマネージドディスクです。
fix:
  en: >-
    Use nodes with managed disks and a StorageClass with kind: Managed. Copy an existing VHD to a
    managed disk, and create a new PV for it.
  ja: >-
    マネージドディスクのノードと、kind: Managed の StorageClass を使います。既存の VHD はマネージドディスクにコピーし、新しい PV を作成します。
risk:
  en: >-
    If you copy a VHD to a managed disk, keep the original disk and PVC until you have verified the
    copy.
  ja: VHD をマネージドディスクにコピーする場合は、コピーを検証するまで元のディスクと PVC を残してください。
lesson: volumes
sources:
  - https://github.com/andyzhangx/demo/blob/a5bc48e/issues/azuredisk-issues.md
  - https://github.com/Azure/acs-engine/issues/2906
  - https://github.com/MicrosoftDocs/azure-compute-docs/blob/02773904e1bc237bc0c6251323af05c0dc7f5c3b/articles/virtual-machines/unmanaged-disks-deprecation.md
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : Code="OperationNotAllowed" Message="Addition
    of a blob based disk to VM with managed disks is not supported."
near_misses:
  - >-
    AttachVolume.Attach succeeded for volume "pvc-1f0c" disk.csi.azure.com

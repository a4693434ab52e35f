title: Storage account type '…' is supported by Microsoft.Compute API version
operation: attach
persistence: permanent
confidence: certain
patterns:
  - 'Storage account type*is supported by Microsoft.Compute API version'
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
  en: >-
    The Azure Disk could not be attached because the driver uses a Compute API version that is too
    old for the disk's type.
  ja: Azure Disk をアタッチできません。ドライバーが使う Compute API のバージョンが古く、そのディスクの種類に対応していません。
explanation:
  en: >-
    Each disk type requires a minimum version of the Azure Compute API. The driver sent its attach
    request with an older version than the one in the message.
  ja: ディスクの種類ごとに、必要な Azure Compute API の最小バージョンが決まっています。ドライバーは、メッセージにあるものより古いバージョンでアタッチを要求しました。
confirm:
  command: kubectl get daemonset csi-azuredisk-node -n kube-system -o wide
  en: >-
    Find the driver's version in the azuredisk-csi image tag, and check whether a newer release is
    available.
  ja: azuredisk-csi イメージのタグでドライバーのバージョンを調べ、新しいリリースがあるかを確認します。
fix:
  en: >-
    Upgrade the Azure Disk CSI driver. On AKS, which manages the driver, upgrade the cluster. Until
    then, you can create new volumes from a StorageClass with an older disk type, such as skuName:
    Standard_LRS.
  ja: >-
    Azure Disk CSI ドライバーをアップグレードします。ドライバーを AKS が管理している場合は、クラスターをアップグレードします。それまでの間、新しいボリュームは skuName: Standard_LRS など従来の種類の StorageClass で作成できます。
risk:
  en: >-
    Upgrading the cluster restarts pods. Do not delete a Bound PVC to change its disk type, because
    that can delete its data.
  ja: クラスターをアップグレードすると Pod が再起動します。データが削除されることがあるため、ディスクの種類を変える目的で Bound の PVC を削除しないでください。
lesson: volumes
sources:
  - https://github.com/Azure/AKS/issues/2148
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : "message": "Storage account type
    'StandardSSD_LRS' is supported by Microsoft.Compute API version 2018-04-01 and above"
near_misses:
  - >-
    az vm create: Storage account type 'StandardSSD_LRS' is supported by Microsoft.Compute API
    version 2018-04-01 and above

title: PremiumV2_LRS disk is not supported
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'is not supported sku/storageaccounttype'
  - '_LRS disk is not supported'
  - 'is not supported cachingmode'
  - 'parameter is only applicable in UltraSSD_LRS'
  - 'cachingMode * is not supported for PremiumV2'
  - 'is not supported for resource type Disk in this region'
summary:
  en: >-
    The Azure Disk could not be provisioned because the StorageClass's SKU or disk options are not
    supported here.
  ja: Azure Disk をプロビジョニングできません。StorageClass の SKU またはディスクのオプションが、この環境ではサポートされていません。
explanation:
  en: >-
    Premium SSD v2, Ultra and ZRS disks exist only in some regions and zones, and older drivers do
    not know every SKU. Premium SSD v2 and Ultra disks require cachingMode None, and only they
    accept IOPS and throughput parameters.
  ja: Premium SSD v2、Ultra、ZRS のディスクは一部のリージョンとゾーンでしか使えず、古いドライバーが対応していない SKU もあります。Premium SSD v2 と Ultra では cachingMode を None にする必要があり、IOPS とスループットのパラメーターはこの 2 種類でのみ指定できます。
confirm:
  command: az vm list-skus --resource-type disks -l REGION -o table
  en: Check that the SKU is listed for the nodes' zones. Replace REGION with the cluster's region.
  ja: クラスターのリージョンを指定します。ノードのゾーンでその SKU が使えるかを確認します。
fix:
  en: >-
    Create a StorageClass with a supported skuName and options, and use it in the PVC. For
    PremiumV2_LRS, use a current driver, nodes in a supported zone and cachingMode: None.
  ja: >-
    サポートされている skuName とオプションで StorageClass を作成し、PVC で指定します。PremiumV2_LRS には、新しいドライバー、対応ゾーンのノード、cachingMode: None が必要です。
risk:
  en: >-
    StorageClass parameters cannot be edited. Recreate only a PVC that is still Pending; deleting a
    Bound PVC can delete its data.
  ja: StorageClass のパラメーターは変更できません。再作成するのは Pending のままの PVC だけにしてください。Bound の PVC を削除するとデータが失われることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/azuredisk-csi-driver/issues/1556
  - https://github.com/kubernetes-sigs/azuredisk-csi-driver/issues/1952
  - https://github.com/kubernetes-sigs/azuredisk-csi-driver/blob/d983d613b/pkg/azureutils/azure_disk_utils.go
  - https://github.com/kubernetes-sigs/azuredisk-csi-driver/pull/1477
examples:
  - >-
    failed to provision volume with StorageClass "managed-csi": rpc error: code = Internal desc =
    {"code": "InvalidParameter", "message": "PremiumV2_LRS disk is not supported."}
near_misses:
  - >-
    Parameters: cachingMode=None,skuName=PremiumV2_LRS

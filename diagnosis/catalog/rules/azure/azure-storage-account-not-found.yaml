title: The Resource 'Microsoft.Storage/storageAccounts/…' under resource group '…' was not found
operation: provision
persistence: permanent
confidence: likely
patterns:
  - 'Microsoft.Storage/storageAccounts/*under resource group*was not found'
  - 'failed to find a matching storage account'
context:
  - 'provision volume'
  - 'ProvisioningFailed'
  - 'could not get storage key'
  - 'failed to create file share'
  - 'failed to ensure storage account'
  - 'file.csi.azure.com'
  - 'blob.csi.azure.com'
  - 'matching storage account'
unless:
  - 'MountVolume'
  - 'VolumeFailedDelete'
  - 'DeleteVolume'
summary:
  en: >-
    The Azure volume could not be provisioned, likely because the storage account is not in the
    resource group that the driver searches.
  ja: Azure のボリュームをプロビジョニングできません。ドライバーが検索するリソースグループにストレージアカウントがない可能性があります。
explanation:
  en: >-
    By default the driver looks in the node resource group (MC_... on AKS), not in the group that
    contains the cluster. The account may also be misspelled or deleted. Early in-tree plugins
    report any failure to create a share as "failed to find a matching storage account".
  ja: ドライバーがデフォルトで検索するのは、クラスターのあるグループではなくノードリソースグループ (AKS では MC_...) です。アカウント名の誤りや削除も考えられます。初期の in-tree プラグインでは、共有の作成に失敗すると原因を問わず "failed to find a matching storage account" になります。
confirm:
  command: az storage account list -o table
  en: Compare the account's resource group with the one in the message.
  ja: アカウントのリソースグループを、メッセージのものと比較します。
fix:
  en: >-
    Recreate the Pending PVC with a new StorageClass that sets resourceGroup to the account's group,
    and give the cluster's identity access to the account. Alternatively, omit storageAccount so
    that the driver creates one, or create the account in the node resource group.
  ja: resourceGroup にアカウントのグループを設定した新しい StorageClass で Pending の PVC を再作成し、クラスターの ID にアカウントへのアクセス権を付与します。storageAccount を省略してドライバーに作成させるか、ノードリソースグループにアカウントを作成する方法もあります。
  by_hand: [recreate-pvc]
risk:
  en: >-
    StorageClass parameters cannot be edited. Recreate only a PVC that is still Pending; deleting a
    Bound PVC can delete its data. An account in the node resource group is deleted with the AKS
    cluster.
  ja: StorageClass のパラメーターは変更できません。再作成するのは Pending のままの PVC だけにしてください。Bound の PVC を削除すると、データも削除されることがあります。AKS クラスターを削除すると、ノードリソースグループも削除されます。
lesson: volumes
sources:
  - https://github.com/Azure/AKS/issues/929
  - https://github.com/Azure/AKS/issues/1263
  - https://github.com/Azure/AKS/issues/91
  - https://github.com/andyzhangx/demo/blob/a5bc48e/issues/azurefile-issues.md
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/blob/7b5ae18e7/docs/driver-parameters.md
examples:
  - >-
    failed to provision volume with StorageClass "azurefile": could not get storage key for storage
    account acct: Code="ResourceNotFound" Message="The Resource
    'Microsoft.Storage/storageAccounts/acct' under resource group 'MC_rg_aks_eastus' was not found."
  - >-
    failed to provision volume with StorageClass "azurefile": failed to find a matching storage
    account
near_misses:
  - >-
    az: The Resource 'Microsoft.Storage/storageAccounts/site' under resource group 'rg' was not
    found.

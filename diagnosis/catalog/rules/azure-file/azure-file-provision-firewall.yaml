title: This request is not authorized to perform this operation
operation: provision
persistence: permanent
confidence: likely
patterns:
  - 'ErrorCode=AuthorizationFailure'
  - 'This request is not authorized to perform this operation'
context:
  - 'file.csi.azure.com'
  - 'kubernetes.io/azure-file'
  - 'failed to create file share'
  - 'failed to create share'
  - 'StorageClass "azurefile'
unless:
  - 'MountVolume'
  - 'blob.core.'
summary:
  en: >-
    The Azure Files share could not be created, likely because the storage account's firewall blocks
    the provisioner.
  ja: Azure Files の共有を作成できません。ストレージアカウントのファイアウォールがプロビジョナーを遮断している可能性があります。
explanation:
  en: >-
    Old in-tree plugins, and the CSI driver with useDataPlaneAPI, create shares through the
    account's own endpoint. On AKS they run in the control plane, outside the allowed virtual
    networks.
  ja: 古い in-tree プラグインや useDataPlaneAPI を有効にした CSI ドライバーは、アカウントのエンドポイント経由で共有を作成します。AKS ではこれらがコントロールプレーンで動作するため、許可された仮想ネットワークの外からのアクセスになります。
confirm:
  command: az storage account show -n STORAGE_ACCOUNT --query '[publicNetworkAccess,networkRuleSet,allowSharedKeyAccess,enableHttpsTrafficOnly]'
  en: >-
    Check whether publicNetworkAccess (the first value) is Disabled or defaultAction is Deny.
    Replace STORAGE_ACCOUNT with the account in the message.
  ja: メッセージのアカウントを指定します。パブリックアクセスが Disabled か、defaultAction が Deny になっています。
fix:
  en: >-
    Use a file.csi.azure.com StorageClass without useDataPlaneAPI, or create the share yourself and
    use a static PV.
  ja: useDataPlaneAPI を指定しない file.csi.azure.com の StorageClass を使います。または、共有を自分で作成して静的な PV を使います。
risk:
  en: >-
    StorageClass parameters cannot be edited. If you recreate the PVC with another StorageClass, do
    so only while it is Pending. Deleting a Bound PVC can delete its data.
  ja: StorageClass のパラメーターは変更できません。再作成するのは Pending のままの PVC だけにしてください。Bound の PVC を削除するとデータが失われることがあります。
lesson: volumes
sources:
  - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/16edcd96fdb14ca37ba40e5d89d494240df44777/support/azure/azure-kubernetes/storage/create-file-share-failed-storage-account.md
  - https://github.com/andyzhangx/demo/blob/a5bc48e/issues/azurefile-issues.md
  - https://github.com/Azure/AKS/issues/804
examples:
  - >-
    Failed to provision volume with StorageClass "azurefile": failed to create file share, err:
    storage: service returned error: StatusCode=403, ErrorCode=AuthorizationFailure,
    ErrorMessage=This request is not authorized to perform this operation.
near_misses:
  - >-
    Azure.RequestFailedException: This request is not authorized to perform this operation.

title: StorageAccountIsNotProvisioned
operation: provision
persistence: transient
confidence: certain
patterns:
  - 'StorageAccountIsNotProvisioned'
  - 'The specified share is being deleted'
context:
  - 'file.csi.azure.com'
  - 'kubernetes.io/azure-file'
  - 'azurefile'
  - 'failed to create file share'
  - 'failed to provision volume'
  - 'ProvisioningFailed'
  - 'could not get storage key for storage account'
summary:
  en: >-
    The Azure Files share cannot be created yet because its storage account is being created or an
    earlier share is being deleted.
  ja: Azure Files の共有をまだ作成できません。ストレージアカウントが作成中か、以前の共有が削除中です。
explanation:
  en: >-
    For the first share, the driver creates a storage account, and it cannot read the keys until
    Azure has finished. A deleted share's name cannot be reused until the deletion completes.
  ja: 最初の共有ではドライバーがストレージアカウントを作成しますが、Azure での作成が終わるまでキーを取得できません。また、削除した共有の名前は、削除が完了するまで再利用できません。
confirm:
  command: kubectl get pvc PVC_NAME -n NAMESPACE
  en: Check that the PVC becomes Bound within a few minutes.
  ja: 数分以内に PVC が Bound になります。
fix:
  en: Wait for the automatic retry.
  ja: 自動的な再試行を待ちます。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/issues/186
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/issues/94
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/blob/7b5ae18e/pkg/azurefile/azurefile.go
examples:
  - >-
    failed to provision volume with StorageClass "azurefile-csi": rpc error: code = Internal desc =
    could not get storage key for storage account f888: Code="StorageAccountIsNotProvisioned"
  - >-
    failed to create file share(data) on account(acct): The specified share is being deleted
near_misses:
  - >-
    az storage account keys list: StorageAccountIsNotProvisioned

title: cannot perform delete operation because following scope(s) are locked
operation: delete
persistence: permanent
confidence: certain
patterns:
  - 'because following scope(s) are locked'
  - 'ScopeLocked'
context:
  - 'disk.csi.azure.com'
  - 'file.csi.azure.com'
  - 'blob.csi.azure.com'
  - 'kubernetes.io/azure-disk'
  - 'kubernetes.io/azure-file'
  - 'Microsoft.Compute/disks'
  - 'compute.DisksClient'
  - 'failed to provision volume'
  - 'ProvisioningFailed'
  - 'attach failed for volume'
  - 'FailedAttachVolume'
  - 'DetachVolume.Detach failed'
  - 'Attach volume*to instance'
  - 'Volume not found, failed with'
  - 'failed to get azure instance id'
  - 'attachError'
  - 'azureDisk - '
  - 'VolumeFailedDelete'
  - 'VolumeResizeFailed'
  - 'failed to create file share'
  - 'failed to ensure storage account'
  - 'could not get storage key'
  - 'DeleteFileShare'
unless:
  - 'load balancer'
  - 'loadBalancers'
summary:
  en: >-
    The Azure volume operation failed because a resource lock protects the volume, its storage
    account or its resource group.
  ja: Azure のボリューム操作に失敗しました。ボリューム、ストレージアカウント、またはリソースグループがリソースロックで保護されています。
explanation:
  en: >-
    Resources inherit CanNotDelete and ReadOnly locks from their parents. An administrator may have
    set the lock, and Azure Backup adds one to storage accounts that it protects.
  ja: CanNotDelete と ReadOnly のロックは親リソースから継承されます。管理者が設定したロックのほか、Azure Backup も保護対象のストレージアカウントにロックを追加します。
confirm:
  command: az lock list -o table
  en: Find the lock on the scope that the message names, and read its notes.
  ja: メッセージに示されたスコープのロックを探し、そのメモを確認します。
fix:
  en: >-
    Ask the lock's owner whether the operation may proceed, and have them remove the lock
    temporarily. If a deletion is blocked and you want to keep the data, set the PV's reclaim policy
    to Retain instead.
  ja: 操作を進めてよいかをロックの管理者に確認し、一時的に解除してもらいます。削除が拒否されていてデータを残したい場合は、代わりに PV の回収ポリシーを Retain にします。
risk:
  en: >-
    Removing the lock lets every pending deletion in its scope proceed, which destroys the data.
    Back up the data first.
  ja: ロックを解除すると、そのスコープで保留中の削除がすべて実行され、データが失われます。先にバックアップしてください。
lesson: reclaim
sources:
  - https://github.com/MicrosoftDocs/azure-docs/issues/77366
  - https://github.com/Azure/azure-cli/issues/20232
  - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/124504f42c788be6bb797a7bc30555ba0abd730e/support/azure/azure-storage/files/connectivity/files-troubleshoot-smb-connectivity.md
examples:
  - >-
    VolumeFailedDelete rpc error: code = Internal desc = The scope
    '/subscriptions/0000/resourceGroups/rg/providers/Microsoft.Compute/disks/pvc-1f0c' cannot
    perform delete operation because following scope(s) are locked:
    '/subscriptions/0000/resourceGroups/rg'.
near_misses:
  - >-
    The scope 'factories/adf' cannot perform delete operation because following scope(s) are locked

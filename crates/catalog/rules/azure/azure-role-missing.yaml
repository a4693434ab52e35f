operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'does not have authorization to perform action'
  - 'does not have permission to perform action*linked scope'
  - 'with object id*does not have permission to perform action*linked scope'
  - 'LinkedAuthorizationFailed'
  - 'ERROR CODE: AuthorizationFailed'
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
unless:
  - 'load balancer'
  - 'loadBalancers'
  - 'pull image'
  - 'vault.azure.net'
  - 'secrets store'
  - 'failed to get objectType'
  - 'GetAccountInfo('
  - 'no key for storage account'
  - 'blobfuse'
  - 'azstorage'
summary:
  en: >-
    The Azure volume operation failed because the cluster's identity lacks an Azure role assignment.
  ja: Azure のボリューム操作に失敗しました。クラスターの ID に必要な Azure のロールが割り当てられていません。
explanation:
  en: >-
    On AKS, the cluster's identity has access only to the node resource group by default. It needs
    an additional role assignment for any resource outside that group, such as a disk, snapshot or
    subnet. A mistyped resource group or subscription causes the same error.
  ja: AKS の既定では、クラスターの ID はノードリソースグループにしか権限がありません。それ以外の場所にあるディスク、スナップショット、ストレージアカウント、サブネット、ディスク暗号化セットには、個別のロール割り当てが必要です。リソースグループやサブスクリプションの誤記でも同じエラーになります。
confirm:
  command: az role assignment list --all --assignee OBJECT_ID -o table
  en: >-
    Check whether any of the identity's roles allows the action on the scope that the message names.
    Replace OBJECT_ID with the object ID in the message.
  ja: OBJECT_ID はメッセージにあります。示されたスコープでそのアクションを許可するロールがなければ、これが原因です。
fix:
  en: >-
    Assign a role to the object ID in the message, on the named scope: Contributor for a disk or
    snapshot, Storage Account Contributor for a storage account, Network Contributor for a subnet,
    or Reader for a disk encryption set. The assignment can take several minutes to apply.
  ja: メッセージのオブジェクト ID に、示されたスコープのロールを割り当てる。ディスクやスナップショットには Contributor、ストレージアカウントには Storage Account Contributor、サブネットには Network Contributor、ディスク暗号化セットには Reader を使います。反映には数分かかります。
risk:
  en: >-
    Assigning a role can let the cluster change or delete resources in the role's scope. Use the
    narrowest scope that works.
  ja: ロールを割り当てると、クラスターはそのスコープのリソースを変更、削除できます。スコープは最小限にしてください。
lesson: volumes
sources:
  - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/051c368bc34a352ef8041b35156c0ed7fc3c020a/support/azure/azure-kubernetes/storage/fail-to-mount-azure-disk-volume.md
  - https://github.com/kubernetes-sigs/azuredisk-csi-driver/issues/2609
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/issues/1057
examples:
  - >-
    failed to provision volume with StorageClass "managed-csi": rpc error: code = Internal desc =
    HTTPStatusCode: 403, RawError: {"error":{"code":"AuthorizationFailed","message":"The client
    '1111' with object id '1111' does not have authorization to perform action
    'Microsoft.Compute/disks/write' over scope
    '/subscriptions/0000/resourceGroups/rg/providers/Microsoft.Compute/disks/pvc-1f0c' or the scope
    is invalid."}}
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = NotFound desc = Volume not
    found, failed with error: HTTPStatusCode: 403, RawError:
    {"error":{"code":"AuthorizationFailed","message":"The client '1111' with object id '1111' does
    not have authorization to perform action 'Microsoft.Compute/disks/read' over scope
    '/subscriptions/0000/resourceGroups/rg/providers/Microsoft.Compute/disks/pvc-1f0c' or the scope
    is invalid."}}
  - >-
    failed to provision volume with StorageClass "azurefile-csi": rpc error: code = Internal desc =
    HTTPStatusCode: 403, RawError: {"error":{"code":"AuthorizationFailed","message":"The client
    '1111' with object id '1111' does not have authorization to perform action
    'Microsoft.Storage/storageAccounts/read' over scope '/subscriptions/0000/resourceGroups/rg' or
    the scope is invalid."}}
near_misses:
  - >-
    Error syncing load balancer: The client '1111' does not have authorization to perform action
    'Microsoft.Network/virtualNetworks/subnets/read'

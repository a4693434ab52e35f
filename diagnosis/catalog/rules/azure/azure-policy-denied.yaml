title: RequestDisallowedByPolicy
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'RequestDisallowedByPolicy'
  - 'was disallowed by policy'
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
summary:
  en: The Azure volume operation failed because an Azure Policy assignment denies the request.
  ja: Azure のボリューム操作に失敗しました。Azure Policy の割り当てがリクエストを拒否しています。
explanation:
  en: >-
    A deny policy can reject a new disk or storage account for its tags, encryption, public network
    access or replication settings. Attaching a disk updates the VM, so a policy that the node
    already violates blocks that too.
  ja: deny ポリシーは、タグ、暗号化、パブリックネットワークアクセス、レプリケーションの設定を理由に、新しいディスクやストレージアカウントを拒否することがあります。アタッチは VM の更新なので、ノードがすでに違反しているポリシーによっても拒否されます。
confirm:
  command: az policy assignment list --disable-scope-strict-match -o table
  en: Find the assignment that the message names, and read what its definition requires.
  ja: メッセージに示された割り当てを探し、その定義の要件を確認します。
fix:
  en: >-
    Use a StorageClass whose parameters satisfy the policy, such as tags, diskEncryptionSetID, or
    storageAccount with an existing compliant account. If an attach was denied, make the node's VM
    comply with the policy. Otherwise, ask the policy's owner for an exemption.
  ja: tags、diskEncryptionSetID、準拠済みの既存アカウントを指定した storageAccount などのパラメーターで、ポリシーを満たす StorageClass を使います。アタッチの場合は、ノードの VM をポリシーに準拠させます。それができなければ、ポリシーの管理者に適用除外を依頼します。
risk:
  en: >-
    A policy exemption turns off the control for everything in its scope. If you recreate the PVC to
    change its StorageClass, do so only while it is Pending.
  ja: 適用除外は、そのスコープ全体の統制を解除します。StorageClass を変えるために再作成するのは、Pending のままの PVC だけにしてください。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/issues/3047
  - https://github.com/kubernetes-sigs/azuredisk-csi-driver/issues/2349
examples:
  - >-
    failed to provision volume with StorageClass "managed-csi": rpc error: code = Internal desc =
    RESPONSE 403: 403 Forbidden ERROR CODE: RequestDisallowedByPolicy {"message":"Resource 'f1a2'
    was disallowed by policy."}
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Attach
    volume /subscriptions/0000/resourceGroups/rg/providers/Microsoft.Compute/disks/pvc-1f0c to
    instance aks-pool-1-vmss000000 failed with RESPONSE 403: 403 Forbidden ERROR CODE:
    RequestDisallowedByPolicy {"message":"Resource 'f1a2' was disallowed by policy."}
  - >-
    failed to provision volume with StorageClass "azurefile-csi": rpc error: code = Internal desc =
    failed to ensure storage account: RESPONSE 403: 403 Forbidden ERROR CODE:
    RequestDisallowedByPolicy {"message":"Resource 'f1a2' was disallowed by policy."}
near_misses:
  - >-
    Resource 'aks-agentpool-routetable' was disallowed by policy.

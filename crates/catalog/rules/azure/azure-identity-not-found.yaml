operation: provision
persistence: permanent
confidence: certain
patterns:
  - '"error_description":"Identity not found"'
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
    The Azure volume operation failed because the driver's managed identity is not available on the
    VM where the driver runs.
  ja: Azure のボリューム操作に失敗しました。ドライバーが動作している VM で、ドライバーのマネージド ID を利用できません。
explanation:
  en: >-
    The driver requests a token for its managed identity from the VM's metadata service. The request
    fails if the identity was deleted or is not assigned to that VM, or if the cloud config
    (azure.json) names the wrong identity.
  ja: ドライバーは、VM のメタデータサービスにマネージド ID のトークンを要求します。ID が削除された場合、その VM に割り当てられていない場合、クラウド設定(azure.json)の ID が誤っている場合は、要求が失敗します。
confirm:
  command: az vm identity show -g RESOURCE_GROUP -n VM_NAME
  en: >-
    Check that an assigned identity matches userAssignedIdentityID in azure.json. Replace
    RESOURCE_GROUP and VM_NAME with those of the VM that runs the driver's controller. For a scale
    set, use az vmss identity show.
  ja: 割り当てられた ID に、azure.json の userAssignedIdentityID と一致するものがあるかを確認します。RESOURCE_GROUP と VM_NAME には、ドライバーのコントローラーが動作する VM を指定します。スケールセットでは az vmss identity show を使います。
fix:
  en: >-
    Assign the managed identity to the VMs that run the driver. If userAssignedIdentityID in
    azure.json names a wrong or deleted identity, correct it and restart the driver's controller.
  ja: ドライバーが動作する VM にマネージド ID を割り当てる。azure.json の userAssignedIdentityID が誤った ID や削除済みの ID を指している場合は、修正してドライバーのコントローラーを再起動します。
risk:
  en: >-
    If you assign a managed identity to a VM, any pod that can reach that VM's metadata service can
    use the identity's permissions.
  ja: VM にマネージド ID を割り当てると、その VM のメタデータサービスに接続できる Pod はどれも、その ID の権限を使えます。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/azuredisk-csi-driver/issues/714
examples:
  - >-
    failed to provision volume with StorageClass "managed-csi": adal: Refresh request failed. Status
    Code = '400'. Response body: {"error":"invalid_request","error_description":"Identity not
    found"}
near_misses:
  - >-
    Error syncing load balancer: adal: Refresh request failed. Response body:
    {"error":"invalid_request","error_description":"Identity not found"}

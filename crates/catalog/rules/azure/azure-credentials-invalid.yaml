operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'AADSTS7000222'
  - 'AADSTS7000215'
  - 'AADSTS700016'
  - 'AADSTS50012: Invalid client secret'
  - 'adal: Refresh request failed. Status Code = ''401'''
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
    The Azure volume operation failed because the cluster's Azure credentials have expired or are
    invalid.
  ja: Azure のボリューム操作に失敗しました。クラスターの Azure 認証情報が期限切れか無効です。
explanation:
  en: >-
    Microsoft Entra ID did not issue a token to the driver. Usually, the client secret of the
    cluster's service principal has expired, which by default happens after one year. The secret may
    also be wrong, or the service principal may have been deleted.
  ja: Microsoft Entra ID がドライバーにトークンを発行しませんでした。多くの場合、クラスターのサービスプリンシパルのクライアントシークレットが期限切れです(既定は 1 年)。シークレットの誤りや、サービスプリンシパルの削除も考えられます。
confirm:
  command: az ad app credential list --id CLIENT_ID -o table
  en: >-
    Check whether the client secret's endDateTime has passed. Replace CLIENT_ID with
    servicePrincipalProfile.clientId from az aks show, or aadClientId from azure.json.
  ja: クライアントシークレットの endDateTime が過ぎていないかを確認します。CLIENT_ID は az aks show の servicePrincipalProfile.clientId、または azure.json の aadClientId です。
fix:
  en: >-
    Create a new client secret for the service principal. On AKS, apply the secret with az aks
    update-credentials --reset-service-principal. Elsewhere, set aadClientSecret in azure.json.
  ja: サービスプリンシパルの新しいクライアントシークレットを作成する。AKS では az aks update-credentials --reset-service-principal で適用し、それ以外では azure.json の aadClientSecret を更新します。
risk:
  en: >-
    Updating the credentials on AKS reimages the nodes, which restarts pods and erases node-local
    data. Replacing a client secret locks out anything else that uses it.
  ja: AKS で認証情報を更新するとノードが再イメージ化され、Pod が再起動してノードローカルのデータが消えます。置き換えたシークレットを使っているほかのシステムはアクセスできなくなります。
lesson: volumes
sources:
  - https://github.com/jenkins-infra/helpdesk/issues/2810
  - https://github.com/Azure/AKS/issues/371
  - https://github.com/microsoft/openshift-container-platform/issues/193
  - https://github.com/MicrosoftDocs/azure-docs/issues/47380
examples:
  - >-
    failed to provision volume with StorageClass "managed-csi": rpc error: code = Internal desc =
    azure.BearerAuthorizer#WithAuthorization: Failed to refresh the Token for request to
    https://management.azure.com/subscriptions/0000: StatusCode=401 -- Original Error: adal: Refresh
    request failed. Status Code = '401'. Response body:
    {"error":"invalid_client","error_description":"AADSTS7000222: The provided client secret keys
    are expired."}
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : azure.BearerAuthorizer#WithAuthorization:
    Failed to refresh the Token for request to https://management.azure.com/subscriptions/0000:
    StatusCode=401 -- Original Error: adal: Refresh request failed. Status Code = '401'. Response
    body: {"error":"invalid_client","error_description":"AADSTS7000222: The provided client secret
    keys are expired."}
near_misses:
  - >-
    Error creating load balancer (will retry): azure.BearerAuthorizer#WithAuthorization: Failed to
    refresh the Token for request to https://management.azure.com/subscriptions/0000: StatusCode=401
    -- Original Error: adal: Refresh request failed. Status Code = '401'. Response body:
    {"error":"invalid_client","error_description":"AADSTS7000222: The provided client secret keys
    are expired."}
  - >-
    csi-azuredisk-node-x7k2p 3/3 Running web: AADSTS7000215: Invalid client secret provided.

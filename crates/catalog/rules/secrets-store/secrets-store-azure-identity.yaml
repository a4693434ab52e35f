operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'Identity not found'
  - 'Multiple user assigned identities exist'
  - 'requested identity isn''t assigned to this resource'
  - 'could not find clientid in secrets'
  - 'could not find clientsecret in secrets'
  - 'AADSTS7000215'
  - 'AADSTS7000222'
  - 'AADSTS700016'
context:
  - 'secrets store object'
  - 'secretproviderclass'
  - 'failed to get objectType'
  - 'failed to process mount request'
  - 'error making mount request'
  - 'failed to mount objects'
  - 'Failure getting secret values'
  - 'secrets-store.csi.k8s.io'
  - 'failed for volume "secrets-store'
  - 'nodePublishSecretRef secret is not set'
  - 'could not find clientid in secrets'
  - 'could not find clientsecret in secrets'
unless:
  - 'attach failed for volume'
  - 'failed to provision volume'
  - 'pull image'
summary:
  en: >-
    The Azure Key Vault provider cannot sign in, likely because the SecretProviderClass specifies
    the wrong identity or no identity.
  ja: Azure Key Vault プロバイダーがサインインできません。SecretProviderClass の ID が誤っているか、指定されていない可能性があります。
explanation:
  en: >-
    With useVMManagedIdentity, userAssignedIdentityID must be the client ID of an identity that is
    assigned to the node's scale set. Workload identity uses clientID instead. With neither, the
    provider expects a service principal with an unexpired secret in nodePublishSecretRef.
  ja: useVMManagedIdentity では、userAssignedIdentityID にノードのスケールセットに割り当てた ID のクライアント ID を指定する必要があります。ワークロード ID では代わりに clientID を使います。どちらもない場合は、nodePublishSecretRef に有効期限内のシークレットを持つサービスプリンシパルが必要です。
confirm:
  command: az vmss identity show -g RESOURCE_GROUP -n VMSS_NAME
  en: >-
    Compare the scale set's client IDs with userAssignedIdentityID. Replace RESOURCE_GROUP and
    VMSS_NAME with the node's resource group and scale set.
  ja: ノードのリソースグループとスケールセットを指定します。クライアント ID を userAssignedIdentityID と比較します。
fix:
  en: >-
    For workload identity, set clientID. For a VM identity, set useVMManagedIdentity: "true" and set
    userAssignedIdentityID to one of the scale set's client IDs, such as that of the AKS add-on. For
    a service principal, put a valid clientid and clientsecret in the nodePublishSecretRef Secret.
  ja: 'ワークロード ID の場合は、clientID を設定する。VM の ID の場合は、useVMManagedIdentity: "true" とし、userAssignedIdentityID に AKS アドオンの ID などスケールセットのクライアント ID を設定します。サービスプリンシパルの場合は、nodePublishSecretRef の Secret に有効な clientid と clientsecret を設定します。'
risk:
  en: >-
    If you grant Key Vault access to the managed identity of a node's VM, any pod that can reach the
    node's metadata service can read the same secrets.
  ja: ノードの VM のマネージド ID に Key Vault へのアクセスを許可すると、ノードのメタデータサービスに接続できるすべての Pod が同じシークレットを読み取れます。
lesson: volumes
sources:
  - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/08205d2f0073446a066ea7b01dc9815cd400fc58/support/azure/azure-kubernetes/extensions/troubleshoot-key-vault-csi-secrets-store-csi-driver.md
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/issues/1133
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/issues/1356
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/blob/d5f7cf5b/pkg/auth/auth.go
examples:
  - >-
    MountVolume.SetUp failed for volume "secrets" : rpc error: code = Unknown desc = failed to mount
    secrets store objects for pod default/web, err: failed to mount objects, error: failed to get
    objectType:secret, objectName:db, objectVersion:: adal: Refresh request failed. Status Code =
    '400'. Response body: {"error":"invalid_request","error_description":"Identity not found"}
near_misses:
  - >-
    ManagedIdentityCredential authentication failed: Identity not found
  - >-
    aks-secrets-store-csi-driver-x7k2p 3/3 Running web: Identity not found

title: nodePublishSecretRef secret is not set
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'nodePublishSecretRef secret is not set'
context:
  - 'nodePublishSecretRef secret is not set'
unless:
  - 'attach failed for volume'
  - 'failed to provision volume'
  - 'pull image'
summary:
  en: >-
    The Azure Key Vault provider cannot sign in, likely because the SecretProviderClass does not
    specify an identity.
  ja: Azure Key Vault プロバイダーがサインインできません。SecretProviderClass に ID が指定されていない可能性があります。
explanation:
  en: >-
    If the SecretProviderClass selects neither workload identity nor a managed identity, the
    provider signs in as a service principal. It then needs a Secret with credentials, which the
    pod's volume must name in nodePublishSecretRef.
  ja: SecretProviderClass でワークロード ID もマネージド ID も選択されていない場合、プロバイダーはサービスプリンシパルとしてサインインします。その場合は認証情報を含む Secret が必要で、Pod のボリュームの nodePublishSecretRef に指定する必要があります。
confirm:
  command: kubectl get secretproviderclass -n NAMESPACE -o yaml
  en: >-
    Check the parameters of the pod's SecretProviderClass. The cause is confirmed if clientID is
    missing and useVMManagedIdentity is not "true".
  ja: Pod の SecretProviderClass の parameters を確認します。clientID がなく、useVMManagedIdentity が "true" でなければ、これが原因です。
fix:
  en: >-
    Choose one way to sign in. For workload identity, set clientID in the SecretProviderClass. For
    the node's managed identity, set useVMManagedIdentity: "true" and userAssignedIdentityID there
    instead. For a service principal, create a Secret with the keys clientid and clientsecret, and
    name it in the volume's nodePublishSecretRef.
  ja: >-
    サインインの方法を 1 つ選びます。ワークロード ID の場合は、SecretProviderClass に clientID を設定します。ノードのマネージド ID の場合は、代わりに useVMManagedIdentity: "true" と userAssignedIdentityID を設定します。サービスプリンシパルの場合は、clientid と clientsecret のキーを持つ Secret を作成し、ボリュームの nodePublishSecretRef に指定します。
risk:
  en: >-
    If you grant Key Vault access to the managed identity of a node's VM, any pod that can reach the
    node's metadata service can read the same secrets.
  ja: ノードの VM のマネージド ID に Key Vault へのアクセスを許可すると、ノードのメタデータサービスに接続できるすべての Pod が同じシークレットを読み取れます。
lesson: volumes
sources:
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/blob/d5f7cf5b/pkg/auth/auth.go
  - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/08205d2f0073446a066ea7b01dc9815cd400fc58/support/azure/azure-kubernetes/extensions/troubleshoot-key-vault-csi-secrets-store-csi-driver.md
examples:
  - >-
    failed to create auth config, error: failed to get credentials, nodePublishSecretRef secret is
    not set
near_misses:
  - >-
    failed to mount objects, error: could not find clientid in secrets

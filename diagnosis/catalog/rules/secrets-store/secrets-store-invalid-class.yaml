title: Invalid vaultObjectTypes. Should be secret, key, or cert
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'secretProviderClass is not set'
  - 'Readonly is not true in request'
  - 'provider not set in'
  - 'parameters not set in'
  - 'Invalid vaultObjectTypes'
  - 'keyvaultName is not'
  - 'tenantId is not'
  - 'failed to yaml unmarshal objects'
  - 'unmarshal failed for keyVaultObjects'
  - 'Invalid vault name:'
  - 'Failed to load SecretProviderClass'
  - 'Must use objectType when a full ARN is not specified'
  - 'Invalid objectType:'
  - 'Object name must be specified'
  - 'Name already in use for object'
  - 'missing ''roleName'' in SecretProviderClass'
  - 'no secrets configured - the provider'
  - 'objects is not set'
  - 'yaml: unmarshal errors*config.Secret'
  - 'secrets store objects for pod*yaml: unmarshal errors'
context:
  - 'secrets store object'
  - 'secretproviderclass'
  - 'failed to get objectType'
  - 'failed to process mount request'
  - 'error making mount request'
  - 'failed to mount objects'
  - 'Failure getting secret values'
  - 'Readonly is not true in request'
  - 'secrets-store.csi.k8s.io'
  - 'failed for volume "secrets-store'
  - 'Invalid vaultObjectTypes'
  - 'keyvaultName is not'
  - 'unmarshal failed for keyVaultObjects'
  - 'Must use objectType when a full ARN'
  - 'no secrets configured - the provider'
  - '[]config.Secret'
summary:
  en: >-
    The secrets volume could not be mounted because a field of the volume or its SecretProviderClass
    is missing or invalid.
  ja: シークレットのボリュームをマウントできません。ボリュームまたは SecretProviderClass のフィールドが不足しているか無効です。
explanation:
  en: >-
    The API server does not validate provider parameters, so mistakes appear only at mount time.
    Field names are case-sensitive, and objects is YAML inside a string, where indentation errors
    are common.
  ja: API サーバーはプロバイダーのパラメーターを検証しないため、誤りはマウント時に初めてわかります。フィールド名は大文字と小文字が区別されます。objects は文字列の中の YAML なので、インデントの誤りもよくあります。
confirm:
  command: kubectl get secretproviderclass -n NAMESPACE -o yaml
  en: Check the field at the end of the message against the provider's documentation.
  ja: メッセージの末尾に示されたフィールドを、プロバイダーのドキュメントと照合します。
fix:
  en: >-
    Correct the field that the message names. The pod's csi volume also needs readOnly: true and
    volumeAttributes.secretProviderClass. objectType is secret, key or cert for Azure, and
    secretsmanager or ssmparameter for AWS.
  ja: >-
    該当するフィールドを修正します。Pod の csi ボリュームには readOnly: true と volumeAttributes.secretProviderClass も必要です。objectType は、Azure では secret、key、cert のいずれか、AWS では secretsmanager または ssmparameter です。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/secrets-store-csi-driver/blob/0aad886f/pkg/secrets-store/nodeserver.go
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/blob/d5f7cf5b/pkg/provider/provider.go
  - https://github.com/aws/secrets-store-csi-driver-provider-aws/blob/a74182c/provider/secret_descriptor.go
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/issues/590
  - https://github.com/hashicorp/vault-csi-provider/issues/195
examples:
  - >-
    MountVolume.SetUp failed for volume "secrets" : rpc error: code = Unknown desc = failed to mount
    secrets store objects for pod default/web, err: failed to mount objects, error: failed to get
    objectType:secret, objectName:db, objectVersion:: Invalid vaultObjectTypes. Should be secret,
    key, or cert
  - >-
    failed to mount secrets store objects for pod default/app-0, err: rpc error: code = Unknown desc
    = yaml: unmarshal errors: line 1: cannot unmarshal !!map into []config.Secret
near_misses:
  - >-
    "Using grpc client" provider="azure" pod="busybox-secrets-store-inline"

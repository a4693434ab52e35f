title: 'Failure responding to request: StatusCode=404 Code="SecretNotFound"'
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'was not found in this key vault'
  - 'failed to get objectType*StatusCode=404'
  - 'failed to get objectType*RESPONSE 404'
  - 'Code="SecretNotFound"'
  - 'ERROR CODE: SecretNotFound'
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
unless:
  - 'Failed to refresh the Token'
summary:
  en: >-
    The secrets mount failed because an object in the SecretProviderClass does not exist in Azure
    Key Vault.
  ja: シークレットのマウントに失敗しました。SecretProviderClass のオブジェクトが Azure Key Vault に存在しません。
explanation:
  en: >-
    One missing object causes the whole mount to fail. Its name, type or version may be wrong, or
    keyvaultName may specify the wrong vault.
  ja: オブジェクトが 1 つでも存在しないと、マウント全体が失敗します。名前、種類、バージョンが誤っているか、keyvaultName が別のキーコンテナーを指していることが考えられます。
confirm:
  command: az keyvault secret list --vault-name VAULT_NAME --query '[].name'
  en: >-
    Check whether the vault contains the objectName in the message. Replace VAULT_NAME with the
    SecretProviderClass's keyvaultName.
  ja: SecretProviderClass の keyvaultName を指定します。メッセージの objectName が一覧にありません。
fix:
  en: >-
    Create or recover the object, or correct objectName, objectType, objectVersion and keyvaultName.
  ja: オブジェクトを作成または復元するか、objectName、objectType、objectVersion、keyvaultName を修正します。
lesson: volumes
sources:
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/issues/645
examples:
  - >-
    MountVolume.SetUp failed for volume "secrets" : rpc error: code = Unknown desc = failed to mount
    secrets store objects for pod default/web, err: failed to mount objects, error: failed to get
    objectType:secret, objectName:db, objectVersion:: keyvault.BaseClient#GetSecret: Failure
    responding to request: StatusCode=404 Code="SecretNotFound"
near_misses:
  - >-
    Arcus.Security.Core.SecretNotFoundException: The secret was not found.
  - >-
    failed to get objectType:secret, objectName:db, objectVersion:: Failed to refresh the Token for
    request to https://kv.vault.azure.net: StatusCode=404

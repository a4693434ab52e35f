operation: mount
persistence: unknown
confidence: certain
patterns:
  - 'No matching federated identity record found'
  - 'AADSTS70021'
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
summary:
  en: >-
    The Azure Key Vault provider cannot sign in because no federated credential matches the pod's
    service account.
  ja: Azure Key Vault プロバイダーがサインインできません。Pod のサービスアカウントに一致するフェデレーション資格情報がありません。
explanation:
  en: >-
    The issuer, subject and audience must match exactly, including the issuer's trailing slash.
    Often the pod uses the default service account or another namespace. A new credential takes a
    few minutes to apply.
  ja: 発行者、サブジェクト、オーディエンスは、発行者の末尾のスラッシュも含めて完全に一致する必要があります。Pod が default のサービスアカウントや別の Namespace を使っていることがよくあります。作成直後の資格情報は、反映に数分かかります。
confirm:
  command: az identity federated-credential list -g RESOURCE_GROUP --identity-name IDENTITY_NAME
  en: >-
    Compare the issuer and subject of each credential with the message. Replace RESOURCE_GROUP and
    IDENTITY_NAME with those of the identity that clientID specifies in the SecretProviderClass.
  ja: SecretProviderClass の clientID の ID を指定します。issuer と subject をメッセージと比較します。
fix:
  en: >-
    Set the pod's serviceAccountName to the intended account, and create a federated credential with
    the cluster's OIDC issuer and the subject system:serviceaccount:NAMESPACE:SERVICE_ACCOUNT.
    Replace SERVICE_ACCOUNT with the name of that account.
  ja: Pod の serviceAccountName を目的のアカウントにし、クラスターの OIDC 発行者とサブジェクト system:serviceaccount:NAMESPACE:SERVICE_ACCOUNT でフェデレーション資格情報を作成する。SERVICE_ACCOUNT はそのアカウント名に置き換えます。
risk:
  en: >-
    Adding a federated credential lets every pod that uses the service account read the identity's
    secrets. Grant access only to the secrets that the workload needs.
  ja: フェデレーション資格情報を追加すると、そのサービスアカウントを使うすべての Pod が ID のシークレットを読み取れます。必要なシークレットだけを許可してください。
lesson: volumes
sources:
  - https://github.com/MicrosoftDocs/azure-docs/issues/106441
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/issues/1092
examples:
  - >-
    MountVolume.SetUp failed for volume "secrets" : rpc error: code = Unknown desc = failed to mount
    secrets store objects for pod default/web, err: failed to mount objects, error: failed to get
    objectType:secret, objectName:db, objectVersion:: AADSTS70021: No matching federated identity
    record found for presented assertion. Assertion Subject: 'system:serviceaccount:default:web'.
near_misses:
  - >-
    InvalidProviderConfig cluster-secret-store AADSTS70021: No matching federated identity record
    found for presented assertion.

title: 'AADSTS70021: No matching federated identity record found for presented assertion'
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
    Check the pod's serviceAccountName, then add a federated credential for that account to the
    managed identity. ISSUER_URL is the cluster's OIDC issuer, with its trailing slash.
  ja: Pod の serviceAccountName を確認し、そのアカウント用のフェデレーション資格情報をマネージド ID に追加します。ISSUER_URL はクラスターの OIDC 発行者で、末尾のスラッシュも含めます。
  command: az identity federated-credential create -n CREDENTIAL_NAME --identity-name IDENTITY_NAME -g RESOURCE_GROUP --issuer ISSUER_URL --subject system:serviceaccount:NAMESPACE:SERVICE_ACCOUNT --audiences api://AzureADTokenExchange
risk:
  en: Every pod that uses the service account can then read the identity's secrets.
  ja: そのサービスアカウントを使うすべての Pod が、その ID のシークレットを読めるようになります。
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

operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'failed to login*permission denied'
  - 'failed to login*Code: 403'
  - 'failed to login*Code: 400'
  - 'service account name not authorized'
  - 'namespace not authorized'
  - 'invalid role name'
  - 'claim "iss" is invalid'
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
    Vault rejected the CSI provider's login, likely because the Kubernetes auth role or
    configuration does not match the pod.
  ja: Vault が CSI プロバイダーのログインを拒否しました。Kubernetes 認証のロールや設定が Pod と一致していない可能性があります。
explanation:
  en: >-
    The role must exist and be bound to the pod's service account and namespace. A bare "permission
    denied" often means that Vault cannot review the token, because of a wrong auth path,
    kubernetes_host, CA certificate or reviewer token.
  ja: ロールが存在し、Pod のサービスアカウントと Namespace にバインドされている必要があります。「permission denied」だけの場合は、認証パス、kubernetes_host、CA 証明書、レビュー用トークンの誤りで、Vault がトークンを検証できないことがよくあります。
confirm:
  command: kubectl logs -n VAULT_NAMESPACE VAULT_POD --tail=100
  en: >-
    Check Vault's log for the reason that the login failed. You may need the debug log level.
    Replace VAULT_NAMESPACE and VAULT_POD with the Vault server's namespace and pod.
  ja: Vault サーバーの Pod を指定し、ログインに失敗した理由を探します。ログレベルを debug にする必要がある場合もあります。
fix:
  en: >-
    Check roleName in the SecretProviderClass, and check that the role's
    bound_service_account_names, bound_service_account_namespaces and audience match the pod. In
    Vault's auth/kubernetes/config, correct kubernetes_host, the CA certificate and the issuer.
    Grant system:auth-delegator to the service account that Vault uses to review tokens. For a
    non-default auth path or Vault namespace, set vaultKubernetesMountPath or vaultNamespace in the
    SecretProviderClass.
  ja: roleName、bound_service_account_names、bound_service_account_namespaces、オーディエンスを Pod に合わせる。auth/kubernetes/config の kubernetes_host、CA、発行者を修正し、レビュー用のアカウントに system:auth-delegator を付与します。認証パスや Vault の名前空間が異なる場合は、vaultKubernetesMountPath または vaultNamespace を設定します。
risk:
  en: >-
    Binding a role to "*" lets every matching pod read its secrets, so do not use wildcards.
    Changing auth/kubernetes/config affects all clients of that auth path, and a mistake locks them
    out. Save the current values first.
  ja: ロールに一致するすべての Pod がシークレットを読み取れるため、"*" にはバインドしないでください。auth/kubernetes/config はその認証パスのすべてのクライアントに適用され、誤るとどれもログインできなくなります。先に現在の値を保存してください。
lesson: volumes
sources:
  - https://github.com/hashicorp/vault-csi-provider/issues/112
  - https://github.com/hashicorp/vault-csi-provider/issues/93
  - https://github.com/hashicorp/vault-csi-provider/issues/217
  - https://github.com/hashicorp/vault-plugin-auth-kubernetes/issues/49
examples:
  - >-
    MountVolume.SetUp failed for volume "secrets" : rpc error: code = Unknown desc = failed to mount
    secrets store objects for pod default/web, err: error making mount request: failed to login:
    Error making API request. URL: POST http://vault:8200/v1/auth/kubernetes/login Code: 403.
    Errors: * permission denied
near_misses:
  - >-
    vault-agent: {"errors":["service account name not authorized"]}

title: 'couldn''t read secret "…": Error making API request. … Code: 403'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'couldn''t read secret*Code: 403'
  - 'couldn''t read secret*Code: 404'
  - 'couldn''t read secret*empty response from'
  - 'does not exist at the secret path'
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
  - 'does not exist at the secret path'
unless:
  - 'failed to login'
  - '/login'
summary:
  en: >-
    The Vault CSI provider could not read the secret, likely because secretPath is wrong or the
    role's policy does not allow it.
  ja: Vault の CSI プロバイダーがシークレットを読み取れません。secretPath が誤っているか、ロールのポリシーで許可されていない可能性があります。
explanation:
  en: >-
    With the KV version 2 engine, both secretPath and the policy need data/ after the mount name, as
    in secret/data/app. secretKey must also exist in the secret.
  ja: KV バージョン 2 のエンジンでは、secretPath とポリシーの両方で、secret/data/app のようにマウント名の後に data/ が必要です。secretKey もシークレット内に存在する必要があります。
confirm:
  command: kubectl get secretproviderclass -n NAMESPACE -o yaml
  en: Compare secretPath and secretKey with the secret and with the role's policy in Vault.
  ja: secretPath と secretKey を、Vault のシークレットおよびロールのポリシーと比較します。
fix:
  en: >-
    Correct secretPath and secretKey, and give the role's policy the read capability on that exact
    path.
  ja: secretPath と secretKey を修正し、ロールのポリシーでそのパスの read を許可します。
risk:
  en: >-
    Extending a role's policy gives the same access to every pod that uses the role. Grant access
    only to the secrets that the workload needs.
  ja: ロールのポリシーに権限を追加すると、そのロールを使うすべての Pod に同じ権限が与えられます。必要なシークレットだけを許可してください。
lesson: volumes
sources:
  - https://github.com/hashicorp/vault-csi-provider/blob/becf48f/internal/provider/provider.go
  - https://github.com/hashicorp/vault-csi-provider/issues/168
examples:
  - >-
    MountVolume.SetUp failed for volume "secrets" : rpc error: code = Unknown desc = failed to mount
    secrets store objects for pod default/web, err: error making mount request: couldn't read secret
    "db": Error making API request. URL: GET http://vault:8200/v1/secret/db Code: 403. Errors: *
    permission denied
near_misses:
  - >-
    error making mount request: failed to login: Code: 403. Errors: * permission denied

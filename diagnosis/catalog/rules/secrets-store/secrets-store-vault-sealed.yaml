title: 'Code: 503. Errors: … Vault is sealed'
operation: mount
persistence: unknown
confidence: certain
patterns:
  - 'Vault is sealed'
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
  en: The secrets volume could not be mounted because Vault is sealed.
  ja: シークレットのボリュームをマウントできません。Vault がシールされています。
explanation:
  en: >-
    Vault starts sealed after every restart, and serves no secrets until it is unsealed by hand or
    by auto-unseal.
  ja: Vault は再起動のたびにシールされた状態で起動し、手動または自動でアンシールされるまでシークレットを提供しません。
confirm:
  command: kubectl get pods -A -l app.kubernetes.io/name=vault
  en: Check the Vault pods. A sealed server is Running but not ready.
  ja: シールされたサーバーは Running ですが Ready になりません。
fix:
  en: >-
    On each Vault server, run this once per required unseal key. With auto-unseal, restore access to
    its key instead.
  ja: 各 Vault サーバーで、必要なアンシールキーの数だけ次を実行します。自動アンシールの場合は、代わりにそのキーへのアクセスを復旧します。
  command: vault operator unseal
risk:
  en: Do not initialize Vault again or delete its storage; the secrets would be lost.
  ja: Vault の再初期化やストレージの削除はしないでください。シークレットが失われます。
lesson: volumes
sources:
  - https://github.com/hashicorp/vault-csi-provider/issues/168
examples:
  - >-
    MountVolume.SetUp failed for volume "secrets" : rpc error: code = Unknown desc = failed to mount
    secrets store objects for pod default/web, err: error making mount request: failed to login:
    Error making API request. URL: POST http://vault:8200/v1/auth/kubernetes/login Code: 503.
    Errors: * Vault is sealed
near_misses:
  - >-
    Error reading secret/app: Code: 503. Errors: * Vault is sealed

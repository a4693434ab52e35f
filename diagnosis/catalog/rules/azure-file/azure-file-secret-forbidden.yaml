title: Couldn't create secret secrets is forbidden
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'secrets is forbidden*persistent-volume-binder" cannot create'
  - 'Couldn''t create secret secrets is forbidden'
overrides:
  - azure-storage-account-not-found
summary:
  en: >-
    The Azure Files volume could not be provisioned because RBAC does not allow the provisioner to
    create the account key Secret.
  ja: Azure Files のボリュームをプロビジョニングできません。アカウントキーの Secret の作成が RBAC でプロビジョナーに許可されていません。
explanation:
  en: >-
    The provisioner stores the storage account key in a Secret. The in-tree plugin runs as the
    persistent-volume-binder service account, which has no such permission by default. Kubernetes
    1.30 removed that plugin in favor of the CSI driver.
  ja: プロビジョナーはストレージアカウントのキーを Secret に保存します。in-tree プラグインはサービスアカウント persistent-volume-binder として動作しますが、デフォルトではその権限がありません。このプラグインは Kubernetes 1.30 で削除され、CSI ドライバーに置き換えられました。
confirm:
  command: kubectl auth can-i create secrets -n NAMESPACE --as=system:serviceaccount:kube-system:persistent-volume-binder
  en: >-
    Check whether the service account can create Secrets. The command prints "no" if it cannot. If
    the message names a different service account, use that one.
  ja: メッセージのサービスアカウントが異なる場合は置き換えます。結果は no になります。
fix:
  en: >-
    Bind the service account to a Role that allows get and create on Secrets. Create the Role in the
    namespace where the Secret is stored, which is the PVC's namespace unless the StorageClass sets
    secretNamespace.
  ja: Secret の get と create を許可する Role を、そのサービスアカウントにバインドします。Role は Secret の保存先の Namespace に作成します。StorageClass に secretNamespace がなければ、PVC の Namespace です。
risk:
  en: >-
    Grant access to Secrets with a RoleBinding. A ClusterRoleBinding would let the provisioner's
    service account read Secrets in all namespaces.
  ja: Secret へのアクセスは RoleBinding で付与してください。ClusterRoleBinding を使うと、プロビジョナーのサービスアカウントがすべての Namespace の Secret を読めるようになります。
lesson: volumes
sources:
  - https://github.com/andyzhangx/demo/blob/a5bc48e/issues/azurefile-issues.md
  - https://github.com/Azure/AKS/issues/1114
examples:
  - >-
    failed to provision volume with StorageClass "azurefile": Couldn't create secret secrets is
    forbidden: User "system:serviceaccount:kube-system:persistent-volume-binder" cannot create
    secrets in the namespace "default"
near_misses:
  - >-
    secrets is forbidden: User "system:serviceaccount:default:app" cannot create resource "secrets"

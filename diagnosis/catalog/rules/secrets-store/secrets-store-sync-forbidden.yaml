title: User "…:secrets-store-csi-driver" cannot create resource "secrets"
operation: start-container
persistence: permanent
confidence: likely
patterns:
  - 'secrets is forbidden: User "system:serviceaccount:*secrets-store-csi-driver" cannot'
  - 'secrets-store-csi-driver" cannot list resource "secrets"'
summary:
  en: >-
    The Secrets Store CSI Driver cannot create the Kubernetes Secret, likely because secret syncing
    is not enabled.
  ja: Secrets Store CSI Driver が Kubernetes の Secret を作成できません。シークレットの同期が有効になっていない可能性があります。
explanation:
  en: >-
    The driver needs extra RBAC permissions for secretObjects, and the Helm chart does not grant
    them by default. Containers that refer to the Secret then cannot start.
  ja: secretObjects には追加の RBAC 権限が必要ですが、Helm チャートは既定では付与しません。そのため、その Secret を参照するコンテナは起動できません。
confirm:
  command: kubectl get clusterrolebinding secretprovidersyncing-rolebinding
  en: >-
    Check whether the ClusterRoleBinding for secret syncing exists. A NotFound error confirms the
    cause.
  ja: NotFound なら、これが原因です。
fix:
  en: >-
    Enable syncing in the driver's Helm chart. In a provider chart that bundles the driver, put this
    under secrets-store-csi-driver.
  ja: ドライバーの Helm チャートで同期を有効にします。ドライバーを同梱するプロバイダーのチャートでは、secrets-store-csi-driver の下に書きます。
  yaml: |
    # values.yaml
    syncSecret:
      enabled: true
risk:
  en: >-
    Enabling secret syncing lets the driver read and write Secrets in all namespaces, and stores the
    synced values in etcd.
  ja: 同期を有効にすると、ドライバーがすべての Namespace の Secret を読み書きできるようになり、同期した値は etcd に保存されます。
sources:
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/blob/d5f7cf5b/website/content/en/troubleshooting/_index.md
examples:
  - >-
    "failed to create Kubernetes secret" err="secrets is forbidden: User
    "system:serviceaccount:kube-system:secrets-store-csi-driver" cannot create resource "secrets" in
    API group "" in the namespace "default""
near_misses:
  - >-
    Error: secret "db" not found

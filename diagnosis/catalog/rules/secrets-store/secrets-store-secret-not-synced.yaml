title: 'Error: secret "…" not found'
operation: start-container
persistence: unknown
confidence: generic
patterns:
  - 'Error: secret "*" not found'
context:
  - 'secrets-store.csi.k8s.io'
  - 'secretProviderClass='
  - 'secretObjects:'
summary:
  en: >-
    The container's Secret does not exist, likely because the Secrets Store CSI Driver has not
    synced it.
  ja: コンテナが参照する Secret がありません。Secrets Store CSI Driver が同期していない可能性があります。
explanation:
  en: >-
    The driver creates a Secret from secretObjects only while a pod mounts the CSI volume, and only
    if syncing is enabled. The error can appear briefly at startup. If the Secret is not listed in
    secretObjects, the driver is not involved.
  ja: ドライバーが secretObjects から Secret を作成するのは、同期が有効で、Pod が CSI ボリュームをマウントしている間だけです。起動時に一時的に表示されることもあります。その Secret が secretObjects になければ、ドライバーは関係ありません。
confirm:
  command: kubectl get secretproviderclass -n NAMESPACE -o yaml
  en: >-
    Check that secretObjects lists the Secret, and that each objectName is the mounted file's name
    (the alias, if there is one).
  ja: secretObjects にその Secret があり、各 objectName がマウントされるファイルの名前(エイリアスがあればその名前)であることを確認します。
fix:
  en: Enable syncing in the driver's Helm chart.
  ja: ドライバーの Helm チャートで同期を有効にします。
  yaml: |
    # values.yaml
    syncSecret:
      enabled: true
then:
  - en: >-
      Mount the CSI volume in the pod, even if it uses only environment variables. Check secretName
      and objectName in secretObjects.
    ja: 環境変数しか使わない場合でも、Pod に CSI ボリュームをマウントします。secretObjects の secretName と objectName も確認します。
risk:
  en: >-
    Enabling secret syncing lets the driver read and write Secrets in all namespaces, and stores the
    synced values in etcd.
  ja: 同期を有効にすると、ドライバーがすべての Namespace の Secret を読み書きできるようになり、値は etcd に保存されます。
sources:
  - https://github.com/kubernetes-sigs/secrets-store-csi-driver/issues/1611
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/issues/542
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/issues/216
examples:
  - >-
    Driver: secrets-store.csi.k8s.io Error: secret "db" not found
near_misses:
  - >-
    Error: secret "db" not found

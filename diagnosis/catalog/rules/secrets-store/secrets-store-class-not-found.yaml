title: SecretProviderClass.secrets-store.csi.x-k8s.io "…" not found
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'failed to get secretproviderclass*not found'
  - 'secrets-store.csi.x-k8s.io "*" not found'
unless:
  - 'secretproviderclasspodstatus'
summary:
  en: >-
    The secrets volume could not be mounted because its SecretProviderClass does not exist in the
    pod's namespace.
  ja: シークレットのボリュームをマウントできません。Pod の Namespace に SecretProviderClass が存在しません。
explanation:
  en: >-
    A SecretProviderClass is namespaced, and the driver looks for it only in the pod's namespace. It
    may be in another namespace, misspelled or not yet applied.
  ja: SecretProviderClass は Namespace に属し、ドライバーは Pod と同じ Namespace だけを検索します。別の Namespace にあるか、名前が誤っているか、まだ適用されていないことが考えられます。
confirm:
  command: kubectl get secretproviderclass -A
  en: Compare the names and namespaces of the existing SecretProviderClasses with the message.
  ja: 名前と Namespace をメッセージと比較します。
fix:
  en: >-
    Apply the SecretProviderClass's manifest in the pod's namespace. Its name must match
    volumeAttributes.secretProviderClass in the pod.
  ja: SecretProviderClass のマニフェストを Pod の Namespace に適用します。名前は、Pod の volumeAttributes.secretProviderClass と一致している必要があります。
  command: kubectl create -n NAMESPACE -f MANIFEST_FILE
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/secrets-store-csi-driver/blob/0aad886f/docs/book/src/troubleshooting.md
  - https://github.com/kubernetes-sigs/secrets-store-csi-driver/issues/811
examples:
  - >-
    MountVolume.SetUp failed for volume "secrets" : rpc error: code = Unknown desc = failed to get
    secretproviderclass default/azure, error: SecretProviderClass.secrets-store.csi.x-k8s.io "azure"
    not found
near_misses:
  - >-
    Error: secret "db" not found

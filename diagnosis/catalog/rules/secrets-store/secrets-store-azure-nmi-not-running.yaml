title: 'failed to get key vault token: Get "http://localhost:2579/…": … connection refused'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'localhost:2579/host/token*connection refused'
summary:
  en: >-
    The Azure Key Vault provider could not get a token, likely because AAD Pod Identity is not
    running on the node.
  ja: Azure Key Vault プロバイダーがトークンを取得できません。ノードで AAD Pod Identity が動作していない可能性があります。
explanation:
  en: >-
    When the SecretProviderClass enables usePodIdentity, the provider requests tokens from AAD Pod
    Identity's Node Managed Identity (NMI) pod, which listens on port 2579 of each node. AAD Pod
    Identity was archived in September 2023.
  ja: SecretProviderClass で usePodIdentity を有効にすると、プロバイダーは、各ノードのポート 2579 で待ち受ける AAD Pod Identity の Node Managed Identity (NMI) の Pod にトークンを要求します。AAD Pod Identity は 2023 年 9 月にアーカイブされました。
confirm:
  command: kubectl get pods -A -o wide | grep nmi
  en: Look for a Running Node Managed Identity (NMI) pod on the affected pod's node.
  ja: 該当する Pod のノードに Running の Node Managed Identity (NMI) の Pod があるかを確認します。
fix:
  en: >-
    If you use AAD Pod Identity, make sure that its NMI DaemonSet runs on the node, and plan a move
    to workload identity, because AAD Pod Identity is deprecated. Otherwise, set usePodIdentity:
    "false" in the SecretProviderClass and configure another identity.
  ja: >-
    AAD Pod Identity を使っている場合は、NMI の DaemonSet がノードで動作するようにします。AAD Pod Identity は非推奨のため、ワークロード ID への移行も検討します。使っていない場合は、SecretProviderClass で usePodIdentity: "false" にして別の ID を設定します。
lesson: volumes
sources:
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/blob/d5f7cf5b/website/content/en/troubleshooting/_index.md
examples:
  - >-
    failed to mount secrets store objects for pod default/app, err: failed to get key vault token:
    Get "http://localhost:2579/host/token/?resource=https://vault.azure.net": dial tcp
    127.0.0.1:2579: connect: connection refused
near_misses:
  - >-
    failed to get key vault token: nmi response failed with status code: 404

operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'nmi response failed with status code'
  - 'localhost:2579/host/token*connection refused'
summary:
  en: >-
    The Azure Key Vault provider could not get a token, likely because AAD Pod Identity has not
    assigned an identity to the pod.
  ja: Azure Key Vault プロバイダーがトークンを取得できません。AAD Pod Identity が Pod に ID を割り当てていない可能性があります。
explanation:
  en: >-
    The pod's aadpodidbinding label may not match an AzureIdentityBinding, or the Managed Identity
    Controller (MIC) may lack the roles to assign the identity to the node. The provider requests
    tokens from the Node Managed Identity (NMI) pod, so a refused connection to port 2579 means that
    NMI is not running on the node.
  ja: Pod の aadpodidbinding ラベルが AzureIdentityBinding と一致していないか、Managed Identity Controller (MIC) に ID をノードへ割り当てるロールがないことが考えられます。プロバイダーは Node Managed Identity (NMI) の Pod にトークンを要求するため、ポート 2579 への接続拒否は、ノードで NMI が動作していないことを示します。
confirm:
  command: kubectl get azureassignedidentities -A
  en: >-
    Check whether the pod has an assigned identity. If none is listed within a few minutes of the
    pod's creation, check the pod's aadpodidbinding label and the MIC pod's log.
  ja: Pod に ID が割り当てられているか確認します。Pod の作成から数分たっても表示されない場合は、Pod の aadpodidbinding ラベルと MIC の Pod のログを確認します。
fix:
  en: >-
    Match the pod's label to the AzureIdentityBinding's selector, and fix any error in the MIC log.
    AAD Pod Identity is deprecated, so plan a move to workload identity. If you do not use AAD Pod
    Identity, set usePodIdentity: "false" and configure another identity.
  ja: 'ラベルをバインディングの selector に合わせ、MIC のログにあるエラーを解決する。AAD Pod Identity は非推奨のため、ワークロード ID への移行を検討します。使っていない場合は、usePodIdentity: "false" にして別の ID を設定します。'
lesson: volumes
sources:
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/blob/d5f7cf5b/website/content/en/troubleshooting/_index.md
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/issues/317
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/issues/1016
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/issues/352
  - https://github.com/kubernetes-sigs/secrets-store-csi-driver/issues/661
examples:
  - >-
    MountVolume.SetUp failed for volume "secrets" : rpc error: code = Unknown desc = failed to mount
    secrets store objects for pod default/web, err: failed to get keyvault client: failed to get key
    vault token: nmi response failed with status code: 404
  - >-
    failed to mount secrets store objects for pod default/app, err: failed to get key vault token:
    Get "http://localhost:2579/host/token/?resource=https://vault.azure.net": dial tcp
    127.0.0.1:2579: connect: connection refused
near_misses:
  - >-
    ManagedIdentityCredential authentication failed: Identity not found

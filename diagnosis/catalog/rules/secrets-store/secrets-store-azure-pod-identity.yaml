title: nmi response failed with status code
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'nmi response failed with status code'
summary:
  en: >-
    The Azure Key Vault provider could not get a token, likely because AAD Pod Identity has not
    assigned an identity to the pod.
  ja: Azure Key Vault プロバイダーがトークンを取得できません。AAD Pod Identity が Pod に ID を割り当てていない可能性があります。
explanation:
  en: >-
    The provider requests tokens from AAD Pod Identity's Node Managed Identity (NMI) pod, which
    issues them only to pods that have an assigned identity. The pod's aadpodidbinding label may not
    match an AzureIdentityBinding, or the Managed Identity Controller (MIC) may lack the roles to
    assign the identity to the node. AAD Pod Identity was archived in September 2023.
  ja: プロバイダーは AAD Pod Identity の Node Managed Identity (NMI) の Pod にトークンを要求し、NMI は ID が割り当てられた Pod にだけトークンを発行します。Pod の aadpodidbinding ラベルが AzureIdentityBinding と一致していないか、Managed Identity Controller (MIC) に ID をノードへ割り当てるロールがないことが考えられます。AAD Pod Identity は 2023 年 9 月にアーカイブされました。
confirm:
  command: kubectl get azureassignedidentities -A
  en: >-
    Look for an entry whose name starts with the pod's name. If there is none a few minutes after
    the pod was created, no identity has been assigned.
  ja: 名前が Pod の名前で始まる項目を探します。Pod の作成から数分たっても表示されない場合は、ID が割り当てられていません。
fix:
  en: >-
    Set the pod's aadpodidbinding label to the AzureIdentityBinding's selector, and fix any error in
    the Managed Identity Controller's log. AAD Pod Identity is deprecated, so plan a move to
    workload identity. If you do not use AAD Pod Identity, set usePodIdentity: "false" in the
    SecretProviderClass and configure another identity.
  ja: >-
    Pod の aadpodidbinding ラベルを AzureIdentityBinding の selector に合わせ、Managed Identity Controller のログにあるエラーを解決します。AAD Pod Identity は非推奨のため、ワークロード ID への移行を検討します。使っていない場合は、SecretProviderClass で usePodIdentity: "false" にして別の ID を設定します。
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
near_misses:
  - >-
    ManagedIdentityCredential authentication failed: Identity not found

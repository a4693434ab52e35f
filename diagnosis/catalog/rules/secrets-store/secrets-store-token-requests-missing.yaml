title: service account tokens not found
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'ensure tokenRequests is configured in CSIDriver spec'
  - 'service account tokens not found'
  - 'token for audience*not found'
context:
  - 'secrets store object'
  - 'secretproviderclass'
  - 'failed to get objectType'
  - 'failed to process mount request'
  - 'error making mount request'
  - 'failed to mount objects'
  - 'Failure getting secret values'
  - 'CSI token error'
  - 'secrets-store.csi.k8s.io'
  - 'failed for volume "secrets-store'
  - 'tokenRequests is configured in CSIDriver'
summary:
  en: >-
    The secrets provider received no service account token, likely because the CSIDriver has no
    tokenRequests for its audience.
  ja: シークレットプロバイダーがサービスアカウントトークンを受け取っていません。CSIDriver に必要なオーディエンスの tokenRequests がない可能性があります。
explanation:
  en: >-
    The kubelet passes tokens only for the audiences in the CSIDriver object. A driver that is
    installed separately from the provider has none by default.
  ja: kubelet は CSIDriver オブジェクトに指定されたオーディエンスのトークンだけを渡します。プロバイダーとは別にインストールしたドライバーには、既定ではこの指定がありません。
confirm:
  command: kubectl get csidriver secrets-store.csi.k8s.io -o yaml
  en: Check whether spec.tokenRequests lists the provider's audience.
  ja: spec.tokenRequests にプロバイダーのオーディエンスがありません。
fix:
  en: >-
    Add your provider's audiences to the driver's Helm values. The first two are for AWS, and the
    last is for Azure.
  ja: ドライバーの Helm の値に、プロバイダーの audience を追加します。最初の 2 つは AWS 用、最後は Azure 用です。
  yaml: |
    # values.yaml
    tokenRequests:
      - audience: sts.amazonaws.com
      - audience: pods.eks.amazonaws.com
      - audience: api://AzureADTokenExchange
risk:
  en: >-
    Setting tokenRequests with Helm replaces the whole list. Keep the existing audiences, or other
    providers stop receiving tokens.
  ja: Helm で tokenRequests を設定すると、リスト全体が置き換えられます。ほかのプロバイダーがトークンを受け取れなくなるため、既存のオーディエンスは残してください。
lesson: volumes
sources:
  - https://github.com/aws/secrets-store-csi-driver-provider-aws/blob/a74182c/README.md
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/blob/d5f7cf5b/pkg/auth/auth.go
examples:
  - >-
    MountVolume.SetUp failed for volume "secrets" : rpc error: code = Unknown desc = failed to mount
    secrets store objects for pod default/web, err: failed to parse workload identity tokens, error:
    service account tokens not found
near_misses:
  - >-
    "Using grpc client" provider="azure" pod="busybox-secrets-store-inline"

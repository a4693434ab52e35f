title: 'error connecting to provider "…": provider not found'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'provider not found: provider'
  - 'error connecting to provider "'
context:
  - 'secrets store object'
  - 'secretproviderclass'
  - 'failed to get objectType'
  - 'failed to process mount request'
  - 'error making mount request'
  - 'failed to mount objects'
  - 'Failure getting secret values'
  - 'provider not found: provider "'
  - 'secrets-store.csi.k8s.io'
  - 'failed for volume "secrets-store'
  - 'failed to find provider binary'
  - 'secrets-store-csi-providers'
summary:
  en: >-
    The secrets volume could not be mounted, likely because the provider that its
    SecretProviderClass names is not running on the node.
  ja: シークレットのボリュームをマウントできません。SecretProviderClass が指定するプロバイダーがノードで動作していない可能性があります。
explanation:
  en: >-
    The Secrets Store CSI Driver calls a provider, which runs as a separate DaemonSet, through a
    socket on the node. The provider may be missing, not ready or blocked by a taint, or its socket
    may be in the wrong directory.
  ja: Secrets Store CSI Driver は、独立した DaemonSet として動作するプロバイダーを、ノード上のソケット経由で呼び出します。プロバイダーが未インストール、準備未完了、taint により未配置であるか、ソケットのディレクトリが誤っていることが考えられます。
confirm:
  command: kubectl get pods -A -o wide | grep provider
  en: Look for a Running provider pod on the affected pod's node.
  ja: 該当する Pod のノードに Running のプロバイダーの Pod があるかを確認します。
fix:
  en: >-
    If the provider is not running on the node, install it with tolerations for the node's taints.
    If it is running, make its socket directory match the driver's providersDir setting.
  ja: プロバイダーがノードで動作していない場合は、ノードの taint に対する toleration を付けてインストールします。動作している場合は、そのソケットのディレクトリをドライバーの providersDir に合わせます。
lesson: volumes
sources:
  - https://github.com/aws/secrets-store-csi-driver-provider-aws/issues/91
  - https://github.com/GoogleCloudPlatform/secrets-store-csi-driver-provider-gcp/issues/165
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/blob/d5f7cf5b/website/content/en/troubleshooting/_index.md
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/issues/259
examples:
  - >-
    MountVolume.SetUp failed for volume "secrets" : rpc error: code = Unknown desc = failed to mount
    secrets store objects for pod default/web, err: error connecting to provider "aws": provider not
    found: provider "aws"
near_misses:
  - >-
    "Using grpc client" provider="azure" pod="busybox-secrets-store-inline"

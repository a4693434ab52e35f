operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'provider not found: provider'
  - 'error connecting to provider "'
  - 'failed to find provider binary'
  - 'stat /etc/kubernetes/secrets-store-csi-providers/*/provider-*no such file or directory'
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
    The secrets volume could not be mounted, likely because its provider is not running on the node
    or is incompatible with the CSI driver.
  ja: シークレットのボリュームをマウントできません。プロバイダーがノードで動作していないか、CSI ドライバーと互換性がない可能性があります。
explanation:
  en: >-
    The Secrets Store CSI Driver calls a provider, which runs as a separate DaemonSet, through a
    socket on the node. The provider may be missing, not ready or blocked by a taint, or its socket
    may be in the wrong directory. Early driver versions look for a provider binary by default, so
    they fail with a gRPC-only provider even if it is running.
  ja: Secrets Store CSI Driver は、独立した DaemonSet として動作するプロバイダーを、ノード上のソケット経由で呼び出します。プロバイダーが未インストール、準備未完了、taint により未配置であるか、ソケットのディレクトリが誤っていることが考えられます。初期のドライバーはデフォルトでプロバイダーのバイナリを探すため、gRPC 専用のプロバイダーは動作中でも使えません。
confirm:
  command: kubectl get pods -A -o wide | grep provider
  en: Look for a Running provider pod on the affected pod's node.
  ja: 該当する Pod のノードに Running のプロバイダーの Pod があるかを確認します。
fix:
  en: >-
    If the provider named in the SecretProviderClass is not running on the node, install it with
    tolerations for the node's taints. Check that its socket directory matches the driver's
    providersDir setting. If the error names a missing provider binary or file, upgrade the driver
    or add the provider's name to the driver's --grpc-supported-providers flag.
  ja: SecretProviderClass が指定するプロバイダーがノードで動作していない場合は、ノードの taint に対する toleration を付けてインストールする。そのソケットのディレクトリをドライバーの providersDir に合わせます。プロバイダーのバイナリやファイルがないというエラーの場合は、ドライバーをアップグレードするか、--grpc-supported-providers フラグにプロバイダー名を追加します。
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
  - >-
    failed to mount secrets store objects for pod default/app, err: failed to find provider binary
    azure, err: stat /etc/kubernetes/secrets-store-csi-providers/azure/provider-azure: no such file
    or directory
near_misses:
  - >-
    "Using grpc client" provider="azure" pod="busybox-secrets-store-inline"

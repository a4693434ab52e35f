title: failed to find provider binary
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'failed to find provider binary'
  - 'stat /etc/kubernetes/secrets-store-csi-providers/*/provider-*no such file or directory'
context:
  - 'failed to find provider binary'
  - 'secrets-store-csi-providers'
summary:
  en: >-
    The secrets volume could not be mounted, likely because the Secrets Store CSI Driver is too old
    for its provider.
  ja: シークレットのボリュームをマウントできません。Secrets Store CSI Driver がプロバイダーに対して古すぎる可能性があります。
explanation:
  en: >-
    By default, early versions of the driver run the provider as a binary on the node. Newer
    providers install no binary and accept only gRPC calls, so the mount fails even if the
    provider's pod is running. The same error occurs if the provider is not installed on the node.
    Driver v0.0.20 stopped running provider binaries.
  ja: 初期のドライバーは、デフォルトでプロバイダーをノード上のバイナリとして実行します。新しいプロバイダーはバイナリをインストールせず gRPC の呼び出しだけを受け付けるため、プロバイダーの Pod が動作していてもマウントに失敗します。プロバイダーがノードにインストールされていない場合も、同じエラーになります。ドライバーは v0.0.20 でプロバイダーのバイナリを実行しなくなりました。
confirm:
  command: kubectl get daemonset -A -o yaml | grep -e --grpc-supported-providers
  en: >-
    Check whether the driver's --grpc-supported-providers flag lists the provider. If it does not,
    or there is no output, the driver looks for a binary.
  ja: ドライバーの --grpc-supported-providers フラグにプロバイダーが含まれるかを確認します。含まれないか、何も出力されなければ、ドライバーはバイナリを探します。
fix:
  en: >-
    Upgrade the driver, or add the provider's name to the driver's --grpc-supported-providers flag.
    Also make sure that the provider's pod is running on the node.
  ja: ドライバーをアップグレードするか、ドライバーの --grpc-supported-providers フラグにプロバイダー名を追加します。プロバイダーの Pod がノードで動作していることも確認します。
lesson: volumes
sources:
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/blob/d5f7cf5b/website/content/en/troubleshooting/_index.md
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/issues/259
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/issues/303
examples:
  - >-
    failed to mount secrets store objects for pod default/app, err: failed to find provider binary
    azure, err: stat /etc/kubernetes/secrets-store-csi-providers/azure/provider-azure: no such file
    or directory
near_misses:
  - >-
    error connecting to provider "aws": provider not found: provider "aws"

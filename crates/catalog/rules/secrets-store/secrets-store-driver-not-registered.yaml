operation: mount
persistence: unknown
confidence: likely
fault: driver-missing
patterns:
  - 'driver name secrets-store.csi.k8s.io not found in the list of registered CSI drivers'
summary:
  en: >-
    Secrets volumes are unavailable, likely because the Secrets Store CSI Driver is not installed or
    is not running on the node.
  ja: シークレットのボリュームを使えません。Secrets Store CSI Driver がインストールされていないか、ノードで動作していない可能性があります。
explanation:
  en: >-
    On a new node, this error clears once the driver registers. If it persists, only a provider is
    installed, a taint or node selector keeps the driver off the node, or the kubelet uses a
    nonstandard root directory. The driver cannot run on Fargate.
  ja: 追加直後のノードでは、ドライバーが登録されると解消します。それ以外では、プロバイダーしかインストールされていないか、taint やノードセレクターでドライバーが配置されていないか、kubelet のルートディレクトリが標準と異なります。Fargate ではこのドライバーは動作しません。
confirm:
  command: kubectl get pods -A -o wide | grep secrets-store
  en: Look for a Running driver pod, not only a provider pod, on the affected pod's node.
  ja: 該当する Pod のノードに、プロバイダーだけでなくドライバーの Running の Pod があるかを確認します。
fix:
  en: >-
    Install the Secrets Store CSI Driver, with tolerations for the node's taints. On distributions
    such as MicroK8s, set linux.kubeletRootDir in the Helm chart. Windows nodes need the chart's
    Windows pods. If the driver's pod is already running, restart it so that it registers again.
  ja: ノードの taint に対する toleration を付けて Secrets Store CSI Driver をインストールする。MicroK8s などでは、Helm チャートの linux.kubeletRootDir を設定します。Windows ノードには、チャートの Windows 用 Pod が必要です。ドライバーの Pod がすでに動作している場合は、再起動して再登録させます。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/secrets-store-csi-driver/blob/0aad886f/docs/book/src/troubleshooting.md
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/blob/d5f7cf5b/website/content/en/troubleshooting/_index.md
  - https://github.com/hashicorp/vault-csi-provider/issues/179
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/issues/655
  - https://github.com/kubernetes-sigs/secrets-store-csi-driver/blob/0aad886f/docs/book/src/getting-started/upgrades.md
examples:
  - >-
    MountVolume.SetUp failed for volume "secrets" : kubernetes.io/csi: mounter.SetUpAt failed to get
    CSI client: driver name secrets-store.csi.k8s.io not found in the list of registered CSI drivers
near_misses:
  - >-
    driver name ebs.csi.aws.com not found in the list of registered CSI drivers

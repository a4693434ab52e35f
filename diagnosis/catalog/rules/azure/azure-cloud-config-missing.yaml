title: 'failed to ensure storage account: clientFactory is nil'
operation: provision
persistence: permanent
confidence: likely
patterns:
  - 'failed to get Azure Cloud Provider, error'
  - 'StorageAccountClient is nil'
  - 'clientFactory is nil'
  - 'SubnetsClient is nil'
context:
  - 'csi.azure.com'
  - 'azurefile'
  - 'azuredisk'
  - 'csi-blob'
  - 'provision volume'
  - 'failed to ensure storage account'
  - 'Azure Cloud Provider, error'
unless:
  - 'MountVolume'
  - 'GetAccountInfo('
summary:
  en: >-
    The Azure CSI driver cannot call Azure, likely because its cloud config (azure.json) is missing
    or invalid.
  ja: Azure の CSI ドライバーが Azure を呼び出せません。クラウド設定 (azure.json) がないか、不正な可能性があります。
explanation:
  en: >-
    At startup the driver reads the azure-cloud-provider Secret, then /etc/kubernetes/azure.json.
    Clusters other than AKS often have neither. If reading the Secret times out, the driver
    continues without credentials and does not retry.
  ja: ドライバーは起動時に Secret azure-cloud-provider、次に /etc/kubernetes/azure.json を読み込みます。AKS 以外のクラスターには、どちらもないことがよくあります。Secret の読み込みがタイムアウトすると、認証情報なしで動作を続け、再試行しません。
confirm:
  command: kubectl describe secret azure-cloud-provider -n kube-system
  en: >-
    Check whether the azure-cloud-provider Secret has a cloud-config key. If it does not,
    /etc/kubernetes/azure.json must exist on the node.
  ja: cloud-config キーがあるか確認します。ない場合は、ノードにファイルが必要です。
fix:
  en: >-
    Provide a valid azure.json with the credentials, subscriptionId, resourceGroup and location, and
    restart the driver's controller. Outside Azure, you can instead mount Azure Files or Blob
    Storage through a static PV, with the account key in a Secret.
  ja: 認証情報、subscriptionId、resourceGroup、location を含む正しい azure.json を用意し、ドライバーのコントローラーを再起動します。Azure の外部では、Files と Blob は、アカウントキーを Secret に入れた静的 PV でも使えます。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/issues/838
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/issues/1845
  - https://github.com/kubernetes-sigs/blob-csi-driver/issues/689
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/blob/7b5ae18e7/vendor/sigs.k8s.io/cloud-provider-azure/pkg/provider/storage/azure_storageaccount.go
examples:
  - >-
    failed to provision volume with StorageClass "azurefile-csi": rpc error: code = Internal desc =
    failed to ensure storage account: clientFactory is nil
near_misses:
  - >-
    azurefile: no cloud config provided, error: open /etc/kubernetes/azure.json: no such file or
    directory, driver will run without cloud config

operation: provision
persistence: unknown
confidence: likely
patterns:
  - 'lookup *.file.core.windows.net*no such host'
context:
  - 'provision volume'
  - 'ProvisioningFailed'
  - 'failed to create file share'
  - 'file.csi.azure.com'
  - 'kubernetes.io/azure-file'
summary:
  en: >-
    The storage account's file endpoint does not resolve, likely because the account has no file
    service, was deleted or lacks private DNS.
  ja: ストレージアカウントのファイルエンドポイントを名前解決できません。ファイルサービスがないか、アカウントがないか、プライベート DNS が未設定の可能性があります。
explanation:
  en: >-
    A Premium account has a file endpoint only if its kind is FileStorage, but old in-tree plugins
    create a different kind of account for Premium_LRS. If the account uses a private endpoint, the
    privatelink.file.core.windows.net DNS zone needs a record for it.
  ja: Premium のアカウントにファイルエンドポイントがあるのは、種類が FileStorage の場合だけです。古い in-tree プラグインは、Premium_LRS で別の種類を作成します。プライベートエンドポイントでは、privatelink.file.core.windows.net ゾーンにアカウントのレコードが必要です。
confirm:
  command: az storage account show -n ACCOUNT_NAME
  en: >-
    Check the account's kind, sku and primaryEndpoints.file. Replace ACCOUNT_NAME with the first
    part of the hostname in the message.
  ja: ACCOUNT_NAME はホスト名の先頭部分です。kind、sku、primaryEndpoints.file を確認します。
fix:
  en: >-
    If the account has no file endpoint, use a StorageClass that specifies Standard_LRS or an
    existing FileStorage account, or upgrade to the CSI driver. If it has one, add the endpoint's
    record to the private DNS zone that the cluster's network uses.
  ja: アカウントにファイルエンドポイントがなければ、Standard_LRS か既存の FileStorage アカウントを指定した StorageClass を使うか、CSI ドライバーにアップグレードする。エンドポイントがある場合は、クラスターのネットワークが使うプライベート DNS ゾーンにそのレコードを追加します。
risk:
  en: >-
    If you recreate the PVC to change its StorageClass, do so only while it is Pending. Deleting a
    Bound PVC can delete its data.
  ja: 再作成するのは Pending のままの PVC だけにしてください。Bound の PVC を削除すると、データも削除されることがあります。
sources:
  - https://github.com/Azure/AKS/issues/1144
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/blob/7b5ae18e/pkg/azurefile/controllerserver.go
examples:
  - >-
    failed to create file share, err: Put https://acct.file.core.windows.net/pvc-46b9?restype=share:
    dial tcp: lookup acct.file.core.windows.net on 10.0.0.10:53: no such host
near_misses:
  - >-
    upload failed: dial tcp: lookup acct.file.core.windows.net: no such host

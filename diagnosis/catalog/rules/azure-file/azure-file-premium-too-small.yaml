title: failed to create file share, … StatusCode=400, ErrorCode=InvalidHeaderValue
operation: provision
persistence: permanent
confidence: likely
patterns:
  - 'failed to create share*InvalidHeaderValue'
  - 'failed to create file share*InvalidHeaderValue'
  - 'FileSharesClient#Create*InvalidHeaderValue'
summary:
  en: >-
    The Azure Files share could not be created, likely because the PVC requests less than the 100
    GiB minimum for premium shares.
  ja: Azure Files の共有を作成できません。PVC の要求が Premium 共有の最小サイズである 100 GiB を下回っている可能性があります。
explanation:
  en: >-
    Azure reports an invalid share size as an invalid HTTP header. The in-tree plugin does not round
    a small request up, and a StorageClass that names an existing premium account can have the same
    problem.
  ja: Azure は、共有のサイズが不正な場合に HTTP ヘッダーのエラーを返します。in-tree プラグインは小さい要求を切り上げません。既存の Premium アカウントを指定した StorageClass でも同じ問題が起こることがあります。
confirm:
  command: kubectl describe storageclass STORAGE_CLASS
  en: >-
    Check whether the StorageClass specifies a Premium skuName or a premium storage account. If so,
    check whether the PVC requests less than 100Gi.
  ja: skuName またはストレージアカウントが Premium かどうかと、PVC の要求サイズを確認します。
fix:
  en: Recreate the Pending PVC with at least 100Gi, or with a Standard_LRS StorageClass.
  ja: 100Gi 以上を要求するか Standard_LRS の StorageClass を指定して、Pending の PVC を再作成します。
  by_hand: [recreate-pvc]
risk:
  en: >-
    Premium shares are billed by provisioned size. Recreate only a PVC that is still Pending;
    deleting a Bound PVC can delete its data.
  ja: Premium 共有は確保したサイズに応じて課金されます。再作成するのは Pending のままの PVC だけにしてください。Bound の PVC を削除すると、データも削除されることがあります。
lesson: volumes
sources:
  - https://github.com/Azure/AKS/issues/1516
  - https://github.com/Azure/AKS/issues/2355
  - https://github.com/kubernetes/kubernetes/issues/83085
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/issues/1927
examples:
  - >-
    failed to provision volume with StorageClass "azurefile-premium": failed to create share
    pvc-1f0c in account acct: failed to create file share, err: storage: service returned error:
    StatusCode=400, ErrorCode=InvalidHeaderValue
near_misses:
  - >-
    PutBlob failed: StatusCode=400, ErrorCode=InvalidHeaderValue

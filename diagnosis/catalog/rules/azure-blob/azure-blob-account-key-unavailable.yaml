title: no key for storage account(…) under resource group
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'no key for storage account(*) under resource group'
unless:
  - 'errno = 404'
  - 'errno=404'
  - 'ContainerNotFound'
summary:
  en: >-
    The Azure Blob Storage driver has no storage account key, likely because no Secret provides one
    and the key request to Azure failed.
  ja: Azure Blob Storage のドライバーがストレージアカウントのキーを取得できません。キーを含む Secret がなく、Azure への要求も失敗した可能性があります。
explanation:
  en: >-
    The driver first looks for the account key in a Secret. If it finds none, it asks Azure for the
    key. That request fails if the driver's identity is not allowed to list the account's keys, or
    if the account is not in the resource group that the message names.
  ja: ドライバーはまず Secret からアカウントキーを探し、見つからなければ Azure にキーを要求します。ドライバーの ID にキーを一覧表示する権限がない場合や、メッセージのリソースグループにアカウントがない場合、この要求は失敗します。
confirm:
  command: kubectl get pv PV_NAME -o yaml
  en: >-
    Check whether nodeStageSecretRef names an existing Secret, and whether resourceGroup in
    volumeAttributes is the storage account's resource group.
  ja: nodeStageSecretRef が既存の Secret を指しているか、volumeAttributes の resourceGroup がストレージアカウントのリソースグループであるかを確認します。
fix:
  en: >-
    Create a Secret with the keys azurestorageaccountname and azurestorageaccountkey, and reference
    it in the PV's nodeStageSecretRef. Alternatively, set resourceGroup in volumeAttributes to the
    account's resource group, and grant the driver's identity the Storage Account Contributor role
    on the account.
  ja: azurestorageaccountname と azurestorageaccountkey を持つ Secret を作成し、PV の nodeStageSecretRef から参照します。または、volumeAttributes の resourceGroup にアカウントのリソースグループを設定し、ドライバーの ID にアカウントの Storage Account Contributor ロールを付与します。
risk:
  en: >-
    The fix below gives the cluster the storage account key, which allows full access to the
    account's data. Changing a PV's csi settings requires recreating the PV, so first set its
    reclaim policy to Retain, or the data can be deleted.
  ja: この対処でクラスターに渡すアカウントキーがあれば、アカウントのすべてのデータにアクセスできます。PV の csi の設定を変えるには PV の再作成が必要です。データが削除されないよう、先に再クレームポリシーを Retain にしてください。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/blob-csi-driver/issues/833
  - https://github.com/kubernetes-sigs/blob-csi-driver/blob/0744a60b3/pkg/blob/blob.go
  - https://github.com/kubernetes-sigs/blob-csi-driver/blob/0744a60b3/docs/driver-parameters.md
examples:
  - >-
    MountVolume.MountDevice failed for volume "pv-blob" : rpc error: code = Internal desc = no key
    for storage account(acct) under resource group(rg), err Retriable: false, RetryAfter: 0s,
    HTTPStatusCode: 403
near_misses:
  - >-
    Error: failed to initialize new pipeline [failed to authenticate credentials for azstorage]

title: 'GetAccountInfo(…) failed with error: could not get secret'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'GetAccountInfo(*) failed with error'
  - 'accountName(*) or accountKey is empty'
  - 'could not find accountkey or azurestorageaccountkey field'
  - 'could not find accountname or azurestorageaccountname field'
  - 'could not get account key from secret'
  - 'Couldn''t get secret*azure'
  - 'failed to get account name from'
  - 'could not get secret(azure*not found'
context:
  - 'file.core.windows.net'
  - 'file.core.chinacloudapi.cn'
  - 'file.core.usgovcloudapi.net'
  - 'file.csi.azure.com'
  - 'kubernetes.io~azure-file'
  - 'kubernetes.io/azure-file'
  - 'azurefile'
  - 'aka.ms/filemounterror'
  - 'GetAccountInfo('
  - 'azurestorageaccount'
  - 'azure-storage-account-'
  - 'azure-secret'
  - 'or accountKey is empty'
  - 'could not get account key from secret'
  - 'failed to get account name from'
unless:
  - 'throttled'
  - 'HTTPStatusCode: 429'
  - 'deadline exceeded'
  - 'i/o timeout'
  - 'use cluster identity to get account key instead'
  - 'since secret is optional'
summary:
  en: >-
    The Azure Files driver has no storage account key, likely because its Secret is missing, in
    another namespace or incomplete.
  ja: Azure Files のドライバーがストレージアカウントのキーを取得できません。Secret が存在しないか、別の Namespace にあるか、内容が不足している可能性があります。
explanation:
  en: >-
    The driver reads azurestorageaccountname and azurestorageaccountkey from a Secret. Without one,
    it asks Azure for the key as the node's identity, which usually lacks the listKeys permission.
  ja: ドライバーは Secret から azurestorageaccountname と azurestorageaccountkey を読み取ります。Secret がない場合はノードの ID で Azure からキーを取得しようとしますが、通常この ID には listKeys の権限がありません。
confirm:
  command: kubectl describe secret SECRET_NAME -n SECRET_NAMESPACE
  en: >-
    Check that the Secret exists and has both keys. The message or the PV gives its name
    (SECRET_NAME) and namespace (SECRET_NAMESPACE).
  ja: メッセージまたは PV にある Secret と Namespace を指定します。Secret が存在し、両方のキーがあるかを確認します。
fix:
  en: >-
    Create the Secret with the name and namespace that the PV specifies. For an inline volume, use
    the pod's namespace.
  ja: PV が指定する名前と Namespace で Secret を作成します。インラインボリュームでは、Pod の Namespace を使います。
  command: kubectl create secret generic SECRET_NAME -n SECRET_NAMESPACE --from-literal=azurestorageaccountname=STORAGE_ACCOUNT --from-literal=azurestorageaccountkey=ACCOUNT_KEY
values:
  SECRET_NAME: 'could not get secret(*)'
risk:
  en: The account key gives full access to all data in the account.
  ja: アカウントキーがあれば、アカウント内のすべてのデータにアクセスできます。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/blob/7b5ae18e7/pkg/azurefile/nodeserver.go
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/blob/7b5ae18e7/docs/driver-parameters.md
  - https://github.com/kubernetes/examples/issues/413
  - https://github.com/lenadroid/airflow-azure/issues/1
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/blob/7b5ae18e7/pkg/azurefile/azurefile.go
  - https://github.com/Azure/AKS/issues/3432
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-1f0c" : rpc error: code = Internal desc =
    GetAccountInfo(rg#acct#share#) failed with error: could not get secret(azure-secret): secrets
    "azure-secret" not found
near_misses:
  - >-
    GetAccountInfo(rg#acct#share#) failed with error: Retriable: true, HTTPStatusCode: 429
  - >-
    could not get account(acct) key from secret(azure-storage-account-acct-secret), error: could not
    get secret(azure-storage-account-acct-secret): secrets "azure-storage-account-acct-secret" not
    found, use cluster identity to get account key instead
  - >-
    ignore error(could not get secret(azure-storage-account-demo-secret): secrets
    "azure-storage-account-demo-secret" not found) since secret is optional for auth type(MSI)

operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'failed to authenticate credentials for azstorage'
  - 'Unable to start blobfuse due to a lack of credentials'
  - 'Unable to start blobfuse due to authentication or connectivity issues'
  - 'Unable to start blobfuse. Failed to connect to the storage container'
  - 'failed to initialize new pipeline [failed to get credential]'
  - 'config error in azstorage [account name not provided]'
unless:
  - 'errno = 404'
  - 'errno=404'
  - 'ContainerNotFound'
summary:
  en: >-
    The Azure Blob Storage mount failed, likely because the credentials are missing or wrong, or the
    account's firewall blocks the node.
  ja: Azure Blob Storage のマウントに失敗しました。認証情報がないか誤っている、またはアカウントのファイアウォールがノードを遮断している可能性があります。
explanation:
  en: >-
    BlobFuse tests its access before mounting. The test fails with a rotated key, an expired SAS
    token, an identity without a blob data role, a blocked subnet or a missing container.
  ja: BlobFuse はマウントの前にアクセスを確認します。キーのローテーション、SAS トークンの期限切れ、BLOB データのロールがない ID、遮断されたサブネット、存在しないコンテナーが原因で失敗します。
confirm:
  command: 'grep -o -e ''RESPONSE [0-9][0-9]*'' -e ''RESPONSE Status: [0-9]*'' /var/log/blobfuse2.log'
  en: >-
    On the pod's node, check the response status in the BlobFuse log. Status 403 means wrong
    credentials or a firewall rule, and 404 means a missing container. If none is logged, check the
    volume's Secret.
  ja: Pod のノードで、BlobFuse のログの応答ステータスを確認します。403 なら認証情報の誤りかファイアウォール、404 ならコンテナーが存在しません。記録がない場合は、ボリュームの Secret を確認します。
fix:
  en: >-
    Make sure that the volume references a Secret with the correct account name and key or SAS
    token. For a managed identity, set AzureStorageAuthType: MSI and AzureStorageIdentityClientID,
    assign the identity to the nodes, and give it Storage Blob Data Contributor. Allow the nodes'
    subnet in the account's firewall, and check containerName. Data Lake accounts need the
    --use-adls=true mount option.
  ja: >-
    正しいアカウント名と、キーまたは SAS トークンを持つ Secret をボリュームから参照する。マネージド ID の場合は、AzureStorageAuthType: MSI と AzureStorageIdentityClientID を設定し、ID をノードに割り当てて Storage Blob Data Contributor を付与します。アカウントのファイアウォールでノードのサブネットを許可し、containerName を確認します。Data Lake のアカウントには、マウントオプション --use-adls=true が必要です。
risk:
  en: >-
    Granting Storage Blob Data Contributor lets an identity write and delete blobs, and any pod that
    can reach the node's metadata service can use that identity. Limit the role to the container.
  ja: Storage Blob Data Contributor を付与した ID は BLOB の書き込みと削除ができ、ノードのメタデータサービスに接続できる Pod はどれもその ID を使えます。ロールのスコープは対象のコンテナーに限定してください。
lesson: volumes
sources:
  - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/0669150be50ea63169ec3dcc082e048b07be931f/support/azure/azure-kubernetes/storage/mounting-azure-blob-storage-container-fail.md
  - https://github.com/kubernetes-sigs/blob-csi-driver/issues/1606
  - https://github.com/kubernetes-sigs/blob-csi-driver/issues/1689
  - https://github.com/kubernetes-sigs/blob-csi-driver/issues/450
  - https://github.com/kubernetes-sigs/blob-csi-driver/blob/0744a60b3/pkg/blob/blob.go
  - https://github.com/Azure/azure-storage-fuse/issues/1534
  - https://github.com/Azure/azure-storage-fuse/issues/1049
  - https://github.com/kubernetes-sigs/blob-csi-driver/blob/0744a60b3/docs/driver-parameters.md
  - https://github.com/kubernetes-sigs/blob-csi-driver/issues/1340
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Mount
    failed with error: rpc error: code = Unknown desc = exit status 1 Error: failed to initialize
    new pipeline [failed to authenticate credentials for azstorage]
  - >-
    rpc error: code = Unknown desc = exit status 1 Error: failed to initialize new pipeline [failed
    to get credential]
  - >-
    Error: failed to initialize new pipeline [config error in azstorage [account name not provided]]
near_misses:
  - >-
    Unable to start blobfuse, errno=404. Unable to start blobfuse due to authentication or
    connectivity issues

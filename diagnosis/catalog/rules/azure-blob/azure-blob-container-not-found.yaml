title: Unable to start blobfuse, errno=404
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'blobfuse*errno = 404'
  - 'blobfuse*errno=404'
  - 'errno = 404*blobfuse'
  - 'Mount failed*ContainerNotFound'
  - 'azstorage*ContainerNotFound'
  - 'mounting *.blob.core.windows.net*No such file or directory'
context:
  - 'blob.csi.azure.com'
  - 'blobfuse'
  - 'azureblob'
  - 'blob.core.windows.net'
  - 'aka.ms/blobmounterror'
overrides:
  - nfs-path-not-found
summary:
  en: >-
    The Azure Blob mount failed, likely because the container does not exist in that storage
    account.
  ja: Azure Blob のマウントに失敗しました。そのストレージアカウントにコンテナーが存在しない可能性があります。
explanation:
  en: >-
    The driver does not create the container for a static PV. It may have been deleted, or
    containerName or the account may be wrong.
  ja: 静的な PV の場合、ドライバーはコンテナーを作成しません。コンテナーが削除されたか、containerName やアカウントが誤っていることが考えられます。
confirm:
  command: az storage container-rm list --storage-account STORAGE_ACCOUNT -o table
  en: Check whether the container is listed. Replace STORAGE_ACCOUNT with the PV's storage account.
  ja: PV のアカウントを指定します。該当するコンテナーが一覧にありません。
fix:
  en: >-
    Use a PV with the correct containerName, or restore the deleted container. Create a new
    container only if there is no data to recover.
  ja: 正しい containerName の PV を使うか、削除されたコンテナーを復元します。新しいコンテナーは、復元するデータがない場合に限り作成します。
risk:
  en: >-
    A PV's volume source cannot be edited. Before you recreate the PV or its PVC, set
    persistentVolumeReclaimPolicy to Retain, or the data can be deleted.
  ja: PV のボリュームソースは変更できません。PV や PVC を再作成する前に persistentVolumeReclaimPolicy を Retain にしてください。そうしないとデータが削除されることがあります。
lesson: volumes
sources:
  - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/0669150be50ea63169ec3dcc082e048b07be931f/support/azure/azure-kubernetes/storage/mounting-azure-blob-storage-container-fail.md
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Mount
    failed with error: exit status 255, output: Unable to start blobfuse, errno=404. Unable to start
    blobfuse due to authentication or connectivity issues
near_misses:
  - >-
    Unable to start blobfuse, errno=403. Unable to start blobfuse due to authentication or
    connectivity issues

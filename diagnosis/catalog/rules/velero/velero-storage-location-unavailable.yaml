title: BackupStorageLocation "…" is unavailable
operation: snapshot
persistence: unknown
confidence: generic
patterns:
  - 'BackupStorageLocation "*" is unavailable'
  - 'BackupStorageLocation is in unavailable state'
  - 'is unavailable, cannot retrieve the backup'
  - 'Error listing backups in backup store'
  - 'Backup storage location "*" is unavailable'
  - 'Backup storage location is invalid, marking as unavailable'
  - 'does not have storage.objects.create access to*velero-backup.json'
  - 'Backup store contains*invalid top-level directories'
  - 'unable to locate ObjectStore plugin named'
  - 'No backup storage locations found, at least one is required'
summary:
  en: >-
    Velero cannot use its backup storage location, likely because the credentials, bucket, prefix or
    endpoint are wrong.
  ja: Velero がバックアップの保存先を使えません。認証情報、バケット、プレフィックス、エンドポイントのいずれかが誤っている可能性があります。
explanation:
  en: >-
    Velero validates each BackupStorageLocation by listing its bucket. The check also fails if the
    network blocks the endpoint or its certificate is not trusted. If the message says "invalid
    top-level directories", the location holds other data or the prefix is missing.
  ja: Velero は、バケットの内容を一覧して各 BackupStorageLocation を検証します。エンドポイントへの通信が遮断されている場合や、証明書が信頼されていない場合にも失敗します。"invalid top-level directories" は、保存先に他のデータがあるか、プレフィックスの指定がないことを示します。
confirm:
  command: kubectl describe backupstoragelocations.velero.io -n velero
  en: Check the Message field in the status, which shows the object store's own error.
  ja: status の Message に、オブジェクトストレージのエラーが表示されます。
fix:
  en: >-
    Correct the credentials, bucket, region, s3Url or caCert that the message points to, and allow
    Velero to reach the endpoint. In a shared bucket, set objectStorage.prefix to a directory that
    only Velero uses. If the provider's plugin or the location itself is missing, add it.
  ja: メッセージに応じて認証情報、バケット、リージョン、s3Url、caCert を修正し、Velero からエンドポイントへの通信を許可します。共用のバケットでは、objectStorage.prefix に Velero 専用のディレクトリを指定します。プロバイダーのプラグインや保存先そのものがない場合は、追加します。
risk:
  en: >-
    Changing the bucket or prefix hides existing backups from Velero. Keep their files, and add a
    second storage location if you need those backups.
  ja: バケットやプレフィックスを変更すると、元の場所にあるバックアップは Velero から見えなくなります。そのファイルは残し、必要なら保存先をもう 1 つ追加してください。
sources:
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/pkg/controller/backup_storage_location_controller.go
  - https://github.com/velero-io/velero/issues/3282
  - https://github.com/velero-io/velero/issues/4394
  - https://github.com/velero-io/velero-plugin-for-gcp/issues/26
  - https://github.com/vmware-tanzu/velero/blob/d30d389b/pkg/persistence/object_store.go
  - https://github.com/vmware-tanzu/velero/blob/d30d389b/site/content/docs/main/locations.md
  - https://github.com/vmware-tanzu/helm-charts/issues/168
  - https://github.com/vmware-tanzu/helm-charts/issues/366
examples:
  - >-
    BackupStorageLocation "default" is unavailable: rpc error: code = Unknown desc = RequestError:
    send request failed
  - >-
    Backup store contains invalid top-level directories: [logs]
  - >-
    Error getting backup store for this location backupLocation=default error="unable to locate
    ObjectStore plugin named velero.io/aws"
  - >-
    level=error msg="No backup storage locations found, at least one is required"
    controller=backup-sync
near_misses:
  - >-
    BackupStorageLocations is valid, marking as available

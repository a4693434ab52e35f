title: 'failed to wait BackupRepository: backup repository is not ready'
operation: snapshot
persistence: unknown
confidence: generic
patterns:
  - 'backup repository is not ready'
  - 'restic repository is not ready'
  - 'error to connect to storage: unable to determine if bucket'
  - 'error running command=restic*Fatal: unable to open config file'
  - 'velero*Fatal: wrong password or no key found'
  - 'pkg/repository/restic*wrong password or no key found'
summary:
  en: >-
    Velero's volume backup repository is not ready, likely because restic or Kopia cannot access the
    bucket.
  ja: Velero のボリューム用バックアップリポジトリの準備ができていません。restic や Kopia がバケットにアクセスできない可能性があります。
explanation:
  en: >-
    Kopia and restic use their own storage clients, so credentials, the endpoint or a certificate
    can fail even while the storage location is Available. The repository may also have been removed
    from the bucket, or its password may have changed.
  ja: restic と Kopia は独自のストレージクライアントを使うため、保存先が Available でも、認証情報、エンドポイント、証明書が原因で失敗することがあります。リポジトリがバケットから削除された場合や、パスワードが変更された場合もあります。
confirm:
  command: kubectl describe backuprepositories.velero.io -n velero
  en: >-
    Check the BackupRepository's status message. Before Velero 1.10, the resource is named
    resticrepositories.
  ja: ステータスのメッセージを確認します。Velero 1.10 より前のリソース名は resticrepositories です。
fix:
  en: >-
    Correct the credentials, bucket permissions, region or s3Url that the message points to. If the
    repository password was changed, put the original back. If the object stays NotReady, delete
    only that BackupRepository object, which Velero recreates on the next backup.
  ja: メッセージが示す認証情報、バケットの権限、リージョン、s3Url を修正します。リポジトリのパスワードが変更されていれば、元に戻します。NotReady のままであれば、その BackupRepository オブジェクトだけを削除します。次のバックアップで Velero が再作成します。
risk:
  en: >-
    Do not delete the repository's files in the bucket. Older backups need them and the original
    password. All repositories share the password in velero-repo-credentials, so save the current
    value before you change it.
  ja: バケット内のリポジトリのファイルは削除しないでください。過去のバックアップには、それらのファイルと元のパスワードが必要です。velero-repo-credentials のパスワードはすべてのリポジトリで共通のため、変更する前に現在の値を保存してください。
sources:
  - https://github.com/velero-io/velero/issues/6431
  - https://github.com/velero-io/velero/issues/3668
  - https://github.com/velero-io/velero/issues/1260
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/site/content/docs/main/file-system-backup.md
  - https://github.com/velero-io/velero/issues/6007
  - https://github.com/velero-io/velero/issues/7525
examples:
  - >-
    failed to wait BackupRepository: backup repository is not ready: error to init backup repo:
    error to connect to storage: unable to determine if bucket "backups" exists: Access Denied.
  - >-
    error running command=restic snapshots --repo=s3:http://minio/velero/restic/app, stdout=,
    stderr=Fatal: unable to open config file: Stat: Access Denied.
  - >-
    logSource="pkg/repository/restic/repository.go:121" repository=app stderr="Fatal: wrong password
    or no key found"
near_misses:
  - >-
    helm repository is not ready

title: repository not initialized in the provided storage
operation: snapshot
persistence: unknown
confidence: likely
patterns:
  - 'repository not initialized in the provided storage'
  - 'found existing data in storage location'
context:
  - 'velero'
  - 'backup repo'
  - 'BackupRepository'
summary:
  en: >-
    Velero cannot open its Kopia repository, likely because files in the bucket were removed or the
    bucket or prefix changed.
  ja: Velero が Kopia リポジトリを開けません。バケット内のファイルが削除されたか、バケットやプレフィックスが変更された可能性があります。
explanation:
  en: >-
    A BackupRepository object records that a repository exists for a namespace. It becomes stale if
    the storage location changes, or if a person or a lifecycle rule removes files under kopia/.
    Velero does not initialize a new repository over remaining files.
  ja: BackupRepository オブジェクトは、Namespace のリポジトリが存在することを記録しています。保存先が変わったり、手作業やライフサイクルルールで kopia/ 以下のファイルが削除されたりすると、実態と合わなくなります。Velero は、ファイルが残っている場所には新しいリポジトリを初期化しません。
confirm:
  command: kubectl describe backuprepositories.velero.io -n velero
  en: >-
    Note the namespace and storage location, then check whether kopia.repository exists in that
    namespace's folder under kopia/ in the bucket.
  ja: Namespace と保存先を確認し、バケットの kopia/ 以下にあるその Namespace のフォルダーに kopia.repository があるか調べます。
fix:
  en: >-
    Restore the original bucket and prefix or the missing files, and exclude the repository from
    lifecycle rules. If the namespace's folder is empty, delete only the stale BackupRepository
    object, which Velero recreates. Otherwise, start over in an additional storage location with an
    empty prefix.
  ja: 元のバケットとプレフィックス、または失われたファイルを戻し、リポジトリをライフサイクルルールの対象から外します。Namespace のフォルダーが空なら、古い BackupRepository オブジェクトだけを削除すると、Velero が再作成します。空でなければ、空のプレフィックスの保存先を追加してやり直します。
risk:
  en: >-
    Earlier backups need the old repository, so keep its files. A new repository has no restore
    points until a backup completes.
  ja: 以前のバックアップには元のリポジトリが必要なので、ファイルは残してください。新しいリポジトリには、バックアップが完了するまで復元できるデータがありません。
sources:
  - https://github.com/velero-io/velero/issues/9426
  - https://github.com/velero-io/velero/issues/6909
  - https://github.com/velero-io/velero/issues/8779
examples:
  - >-
    pod volume backup failed: error to connect backup repo: error to connect repo with storage:
    error to connect to repository: repository not initialized in the provided storage
near_misses:
  - >-
    Initializing backup repository

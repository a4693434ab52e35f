title: 'load setting: database is not formatted'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'database is not formatted, please run `juicefs format'
  - 'format: cannot update volume name from'
summary:
  en: >-
    JuiceFS cannot find this filesystem's metadata, likely because metaurl points to an empty
    database or to another filesystem's database.
  ja: JuiceFS がこのファイルシステムのメタデータを見つけられません。metaurl が空のデータベースか、別のファイルシステムのデータベースを指している可能性があります。
explanation:
  en: >-
    Each database holds one filesystem. The database is empty if the filesystem was never created,
    or if Redis lost its keys through eviction or a restart without persistence.
  ja: 1 つのデータベースには 1 つのファイルシステムが入ります。ファイルシステムを作成していない場合や、Redis がエビクションや永続化なしの再起動でキーを失った場合は空になります。
confirm:
  command: kubectl get pv PV_NAME -o yaml
  en: >-
    Find the Secret in the PV's nodePublishSecretRef. Compare its name and metaurl values, including
    the database number, with those used to create the filesystem.
  ja: nodePublishSecretRef が示す Secret の name と metaurl(データベース番号を含む)を、ファイルシステムの作成時の値と比べます。
fix:
  en: >-
    Correct metaurl and name in the Secret. Only for a new filesystem, use an unused database and
    set storage and bucket.
  ja: Secret の metaurl と name を修正します。新しいファイルシステムの場合に限り、未使用のデータベースを使い、storage と bucket を設定します。
then:
  - en: >-
      If the metadata is lost, stop all clients and download the latest backup from the bucket's
      meta directory. Restore it into an empty database with juicefs load.
    ja: メタデータを失った場合は、すべてのクライアントを停止し、バケットの meta ディレクトリから最新のバックアップをダウンロードします。それを juicefs load で空のデータベースに復元します。
    risky: true
  - en: >-
      The backup omits the secret key, so set it with juicefs config --secret-key. Then point
      metaurl to that database.
    ja: バックアップにはシークレットキーが含まれないため、juicefs config --secret-key で設定します。その後、metaurl をそのデータベースに向けます。
risk:
  en: >-
    Restoring loses changes since the backup. Keep the old database, but never let two databases
    write to one bucket.
  ja: 復元すると、バックアップ以降の変更は失われます。元のデータベースは残してください。ただし、2 つのデータベースから 1 つのバケットに書き込ませないでください。
sources:
  - https://github.com/juicedata/juicefs-csi-driver/issues/444
  - https://github.com/juicedata/juicefs/issues/3911
  - https://github.com/juicedata/juicefs/blob/a6a0299bdfb7f6c51261e735c1e9ca955960925b/docs/en/administration/metadata_dump_load.md
examples:
  - >-
    load setting: database is not formatted, please run `juicefs format ...`
  - >-
    juicefs[63272] <FATAL>: format: cannot update volume name from dev1 to dev2
near_misses:
  - >-
    juicefs[8] <INFO>: Volume is formatted as {

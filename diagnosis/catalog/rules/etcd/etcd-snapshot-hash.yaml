title: snapshot missing hash but --skip-hash-check=false
operation: etcd
persistence: permanent
confidence: likely
patterns:
  - 'snapshot missing hash but --skip-hash-check=false'
  - 'Error: expected sha256 [*got ['
summary:
  en: >-
    The etcd snapshot failed its integrity check, likely because it is incomplete or was copied from
    a data directory.
  ja: etcd のスナップショットが整合性チェックに失敗しました。ファイルが不完全か、データディレクトリからコピーしたものの可能性があります。
explanation:
  en: >-
    etcdctl snapshot save appends a hash that the restore verifies. A copy of member/snap/db has no
    hash. A truncated download or a file that is still compressed also fails the check.
  ja: etcdctl snapshot save はハッシュを付加し、復元時にそれが検証されます。member/snap/db のコピーにはハッシュがありません。途中で切れたダウンロードや、圧縮されたままのファイルもチェックに失敗します。
confirm:
  command: ls -l SNAPSHOT_FILE
  en: >-
    Compare the snapshot's size with that of the original backup, and find out how the file was
    created. Replace SNAPSHOT_FILE with the snapshot's path.
  ja: スナップショットのパスを指定して実行します。サイズを元のバックアップと比べ、ファイルの作成方法を確認します。
fix:
  en: >-
    Copy the snapshot again and decompress it if necessary, or use another snapshot. Add
    --skip-hash-check only if the file is a deliberate copy of member/snap/db.
  ja: スナップショットをコピーし直すか、必要なら展開するか、別のものを使います。--skip-hash-check は、意図して member/snap/db をコピーしたファイルの場合にだけ指定します。
risk:
  en: >-
    Skipping the hash check can restore damaged data, and a db file copied from a data directory can
    lack recent writes. Keep the existing data directory when you restore.
  ja: チェックを省略すると破損したデータを復元するおそれがあり、コピーした db ファイルには直近の書き込みがないことがあります。既存のデータディレクトリは残してください。
lesson: quorum
sources:
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/etcdutl/snapshot/v3_snapshot.go
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/recovery.md
examples:
  - >-
    Error: snapshot missing hash but --skip-hash-check=false
near_misses:
  - >-
    layer verification failed: expected sha256:08e14ec5, got sha256:5dacd731

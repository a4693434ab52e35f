title: 'Slow SQL (started: …) (total time: …)'
operation: etcd
persistence: unknown
confidence: likely
patterns:
  - 'Slow SQL (started:*FROM kine'
  - 'failed to compact to revision*database is locked'
summary:
  en: >-
    k3s's SQL datastore is responding slowly, likely because its disk is slow or the database has
    grown without compaction.
  ja: k3s の SQL データストアの応答が遅くなっています。ディスクが遅いか、コンパクションされずにデータベースが肥大化している可能性があります。
explanation:
  en: >-
    Without etcd, k3s stores its state in SQLite or an external database through kine. An occasional
    slow query is harmless. If compaction keeps failing, old revisions accumulate and slow every
    query further.
  ja: etcd を使わない k3s は、kine を通じて SQLite や外部データベースに状態を保存します。ときどきの遅いクエリは問題ありません。コンパクションの失敗が続くと古いリビジョンがたまり、すべてのクエリがさらに遅くなります。
confirm:
  command: ls -lh /var/lib/rancher/k3s/server/db
  en: >-
    On the server, check the size of state.db and state.db-wal. A size of several gigabytes suggests
    that compaction is failing.
  ja: サーバーで実行します。state.db や state.db-wal が数 GB あれば、コンパクションの失敗が疑われます。
fix:
  en: >-
    Put the datastore on an SSD without other heavy I/O, and upgrade k3s for its compaction fixes.
    To shrink SQLite, stop k3s and run VACUUM on state.db with sqlite3.
  ja: データストアをほかの重い I/O のない SSD に置き、コンパクションの修正を含む k3s にアップグレードします。SQLite を縮小するには、k3s を停止して sqlite3 で state.db に VACUUM を実行します。
risk:
  en: >-
    Stopping k3s makes the API unavailable. Back up the db directory first, and never delete
    state.db-wal, which holds committed data. Running VACUUM needs free space of up to twice the
    database's size.
  ja: k3s の停止中は API を使えません。先に db ディレクトリをバックアップしてください。state.db-wal にはコミット済みのデータがあるため、削除しないでください。VACUUM には、最大でデータベースの 2 倍の空き容量が必要です。
sources:
  - https://github.com/k3s-io/k3s/issues/8042
  - https://github.com/k3s-io/k3s/issues/11269
  - https://github.com/k3s-io/k3s/issues/1575
  - https://github.com/k3s-io/k3s/issues/11901
examples:
  - >-
    level=info msg="Slow SQL (started: 2023-06-30 09:55:55 +0000 UTC) (total time: 5.162300684s):
    SELECT * FROM ( SELECT ( SELECT MAX(rkv.id) AS id FROM kine AS rkv)
  - >-
    Compact failed: failed to compact to revision 2002: database is locked
near_misses:
  - >-
    COMPACT deleted 336 rows from 1000 revisions in 137.39489ms

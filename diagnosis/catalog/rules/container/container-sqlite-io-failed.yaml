title: database disk image is malformed
operation: use-volume
persistence: unknown
confidence: generic
patterns:
  - 'database disk image is malformed'
  - 'SQLITE_IOERR'
  - 'OperationalError: disk I/O error'
  - 'migration failed*disk I/O error'
  - 'setup db: disk I/O error'
summary:
  en: >-
    SQLite cannot read or write its database, likely because the file is damaged or is on a network
    filesystem such as NFS.
  ja: SQLite がデータベースを読み書きできません。ファイルが破損しているか、NFS などのネットワークファイルシステム上にある可能性があります。
explanation:
  en: >-
    SQLite needs reliable locks and syncs, which NFS and SMB often lack. Two writers, a power loss,
    or a full or failing disk can also damage the file. A k3s server without etcd keeps its cluster
    state in SQLite.
  ja: SQLite には確実なロックと同期が必要ですが、NFS や SMB では保証されないことがあります。2 つのプロセスの同時書き込み、電源断、ディスクの満杯や故障でもファイルは破損します。etcd を使わない k3s サーバーは、クラスターの状態を SQLite に保存します。
confirm:
  command: df -hT DIRECTORY
  en: >-
    Where the application runs, check the filesystem type and free space of the database's
    directory. Replace DIRECTORY with that directory.
  ja: アプリケーションが動作する場所で、データベースのディレクトリを指定して実行します。ファイルシステムの種類と空き容量を確認します。
fix:
  en: >-
    Stop the application and copy the database's whole directory to a safe place. If the error says
    that the database is malformed, move it and its -wal, -shm and -journal files aside, and restore
    an earlier backup. Then start it. Keep the database on healthy block storage and run one replica, or use
    PostgreSQL or MySQL.
  ja: アプリケーションを停止し、データベースのディレクトリ全体をコピーします。ファイルが破損していれば、-wal、-shm、-journal ファイルとともに退避してから、バックアップを復元します。その後、起動します。正常なブロックストレージに置いてレプリカを 1 つにするか、PostgreSQL や MySQL を使います。
  by_hand: [stop-workload, start-workload]
risk:
  en: >-
    Restoring a backup loses later writes. Do not delete SQLite's write-ahead log (the file whose
    name ends in -wal), which can hold committed data. Left next to a restored database, the old log
    can corrupt it.
  ja: 復元するとそれ以降の書き込みは失われます。-wal ファイルにはコミット済みのデータが含まれることがあるため、削除しないでください。ただし、復元先に残すと、復元したデータベースが破損するおそれがあります。
sources:
  - https://github.com/grafana/grafana/issues/47225
  - https://github.com/k3s-io/k3s/issues/9787
  - https://github.com/k3s-io/k3s/issues/2623
  - https://github.com/k3s-io/k3s/issues/12923
  - https://github.com/SMI/dicompixelanon/issues/17
  - https://github.com/louislam/uptime-kuma/issues/4110
examples:
  - >-
    sqlite3.DatabaseError: database disk image is malformed
  - >-
    migration failed (id = create migration_log table): disk I/O error
near_misses:
  - >-
    sqlite3.OperationalError: no such table: users

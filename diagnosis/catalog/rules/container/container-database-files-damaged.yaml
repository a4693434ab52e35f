title: 'PANIC: could not locate a valid checkpoint record'
operation: use-volume
persistence: permanent
confidence: likely
patterns:
  - 'could not locate a valid checkpoint record'
  - 'invalid page in block*of relation'
  - 'Bad file format reading the append only file'
  - 'Bad magic header in tc log'
  - 'bogus data in lock file "postmaster.pid"'
  - 'could not open relation mapping file*No such file'
  - '/global/pg_control*No such file'
  - 'Unable to load database on disk'
  - 'Unexpected end of file reading the append only file'
  - 'Wrong signature trying to load DB'
  - 'Wrong RDB checksum'
  - 'Short read or OOM loading DB'
  - 'CorruptIndexException'
  - 'Could not read commit log descriptor in file'
  - 'error while processing commit log during initialization'
  - 'CorruptSSTableException'
  - 'is older than the last zxid'
  - 'Malformed line in checkpoint file'
  - 'leveldb: manifest corrupted'
  - 'Corruption: CURRENT file does not end with newline'
  - 'Corruption: Bad table magic number'
  - 'File corrupted while reading record'
  - 'WT_TRY_SALVAGE: database corruption detected'
  - 'Suspiciously many*broken parts'
  - 'is marked as crashed and last (automatic?) repair failed'
  - 'InnoDB*due to corruption on [page'
  - 'Set innodb_force_recovery=1 to ignore corruption'
  - 'Your database may be corrupt or you may have copied the InnoDB'
  - 'InnoDB*Space id and page n*stored in the page'
  - '.wt*read checksum error'
  - '.wt: encountered an illegal file format'
  - '__wt_bm_corrupt_dump'
  - 'could not open directory "pg_*": No such file'
  - 'is not empty, but system ID is invalid'
  - 'not_a_dets_file'
  - '.tsm*error reading magic number'
  - 'lstat /*/pg_wal: no such file or directory'
  - 'while executing pg_controldata: exit status 1'
unless:
  - 'Permission denied'
  - 'No space left on device'
  - 'Read-only file system'
summary:
  en: >-
    The database's files are damaged or missing, likely because of a crash, a storage failure or two
    pods writing at once.
  ja: データベースのファイルが破損しているか、失われています。クラッシュ、ストレージ障害、2 つの Pod の同時書き込みが原因の可能性があります。
explanation:
  en: >-
    A power loss, I/O errors or a full volume can leave a log or data file incomplete. So can an
    interrupted first start, a rolling update that runs two pods on one volume, or a file-level copy
    of a running database.
  ja: 電源断、I/O エラー、ボリュームの満杯により、ログやデータファイルが不完全になることがあります。初回起動の中断、1 つのボリュームで 2 つの Pod が動くローリングアップデート、稼働中のデータベースのファイルコピーも原因になります。
confirm:
  command: kubectl logs POD_NAME -n NAMESPACE --previous
  en: >-
    Check whether the same error appears at every start, which confirms the damage. If an I/O error
    precedes it, fix the storage first.
  ja: 起動のたびに同じエラーが出れば、破損しています。直前に I/O エラーがあれば、先にストレージを復旧します。
fix:
  en: Snapshot the volume. If a replica is healthy, rebuild this instance from it, and you are done.
  ja: ボリュームのスナップショットを取ります。正常なレプリカがあれば、そこからこのインスタンスを再構築して完了です。
then:
  - en: >-
      Otherwise, stop the database and restore a backup to a new volume. Without a backup, run the
      database's own repair tool on a copy.
    ja: なければ、データベースを停止し、バックアップを新しいボリュームに復元します。バックアップがなければ、コピーに対してデータベースの修復ツールを実行します。
    by_hand: [stop-workload]
    risky: true
  - en: >-
      For PostgreSQL, pg_resetwal is the last resort. Afterward, dump the data at once and load it
      into a new database.
    ja: PostgreSQL の pg_resetwal は最後の手段です。実行後はすぐにデータをダンプし、新しいデータベースに読み込みます。
  - en: Start the database again.
    ja: データベースを再び起動します。
    by_hand: [start-workload]
risk:
  en: Restoring loses later writes, and repair tools can discard data. Keep the original volume.
  ja: 復元するとそれ以降の書き込みが失われ、修復ツールはデータを破棄することがあります。元のボリュームは残してください。
sources:
  - https://github.com/percona/postgres/issues/598
  - https://github.com/CrunchyData/postgres-operator/issues/3096
  - https://github.com/bitnami/bitnami-docker-postgresql/issues/315
  - https://github.com/noobaa/noobaa-core/issues/6611
  - https://github.com/goauthentik/authentik/issues/11576
  - https://github.com/AzuraCast/AzuraCast/issues/7130
  - https://github.com/patroni/patroni/issues/2178
  - https://github.com/bitnami/bitnami-docker-postgresql/issues/220
  - https://github.com/cloudnative-pg/cloudnative-pg/issues/5311
  - https://github.com/strimzi/strimzi-kafka-operator/issues/3222
  - https://github.com/elastic/elasticsearch/issues/28826
  - https://github.com/redis/redis/blob/4f8cdc2a1ea53e42955af758aabffee67cb455dd/src/rdb.c
  - https://github.com/redis/redis/blob/4f8cdc2a1ea53e42955af758aabffee67cb455dd/src/aof.c
  - https://github.com/scylladb/scylla-tools-java/blob/4f1353ba4cbf1bee35dd5109730e3db02359f2e4/src/java/org/apache/cassandra/db/commitlog/CommitLogReader.java
  - https://github.com/scylladb/scylla-tools-java/blob/4f1353ba4cbf1bee35dd5109730e3db02359f2e4/src/java/org/apache/cassandra/utils/JVMStabilityInspector.java
  - https://github.com/apache/zookeeper/blob/53a78e36f99602162643303ab330377fc383b41f/zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumPeer.java
  - https://github.com/apache/kafka/blob/1eb7644349cb07139d6a3c1ad1986979647cac99/server-common/src/main/java/org/apache/kafka/server/common/CheckpointFile.java
  - https://github.com/syndtr/goleveldb/blob/126854af5e6d8295ef8e8bee3040dd8380ae72e8/leveldb/session.go
  - https://github.com/facebook/rocksdb/blob/1dfa7297933df05237ac11376d6cb69d32591b1d/db/manifest_ops.cc
  - https://github.com/facebook/rocksdb/blob/1dfa7297933df05237ac11376d6cb69d32591b1d/table/format.cc
  - https://github.com/h2database/h2database/blob/a5e059b660ca71bc7ff19b6eed00815b19f8ab04/h2/src/main/org/h2/res/_messages_en.prop
  - https://github.com/pingcap/parser/blob/659821e4c1769842b21502b1835e02cb536d6585/mysql/errname.go
  - https://github.com/wiredtiger/wiredtiger/blob/a1e9823f8c00dc3b5ce2a239dcdf8093c8679ebd/src/conn/api_strerror.c
  - https://github.com/Altinity/altinityknowledgebase/blob/6854cfe677bf3d4f72e2788d2a9233528de43edd/content/en/altinity-kb-setup-and-maintenance/suspiciously-many-broken-parts.md
  - https://github.com/bitnami/charts/issues/9946
  - https://github.com/bitnami/vms/issues/1590
  - https://github.com/nextcloud-snap/nextcloud-snap/issues/1174
  - https://github.com/wiredtiger/wiredtiger/issues/1963
  - https://github.com/cloudnative-pg/cloudnative-pg/issues/6450
  - https://github.com/zalando/postgres-operator/issues/1587
  - https://github.com/rabbitmq/rabbitmq-server/issues/2658
  - https://github.com/influxdata/influxdb/issues/5889
  - https://github.com/cloudnative-pg/cloudnative-pg/issues/5077
  - https://github.com/cloudnative-pg/cloudnative-pg/issues/8410
  - https://github.com/postgres/postgres/blob/07374f7fa1a0b1ee09c5ec91d7dc8b2732f330bf/doc/src/sgml/ref/pg_resetwal.sgml
  - https://github.com/redis/redis/pull/10061
  - https://github.com/redis/redis-doc/blob/1044224477fceacc5af56a636b0a7495d19e533c/docs/management/persistence.md
examples:
  - >-
    PANIC: could not locate a valid checkpoint record
  - >-
    [ERROR] Bad magic header in tc log
  - >-
    ERROR Unable to load database on disk (org.apache.zookeeper.server.quorum.QuorumPeer) [main]
  - >-
    Could not read commit log descriptor in file /var/lib/cassandra/commitlog/CommitLog-6-1.log
  - >-
    [ERROR] InnoDB: Not applying INSERT_HEAP_DYNAMIC due to corruption on [page id: space=25, page
    number=164]
  - >-
    [ERROR] InnoDB: Your database may be corrupt or you may have copied the InnoDB tablespace but
    not the InnoDB log files.
  - >-
    WiredTiger (0) file:WiredTiger.wt, connection: read checksum error [4096B @ 32768, 3884066602 !=
    1841814112]
  - >-
    FATAL: could not open directory "pg_replslot": No such file or directory
  - >-
    data dir for the cluster is not empty, but system ID is invalid; consider doing reinitialize
  - >-
    {not_a_dets_file,"/var/lib/rabbitmq/mnesia/rabbit@mq-1/schema.DAT"}
  - >-
    error opening memory map for file /data/db/216/000000004-000000001.tsm: init: error reading
    magic number of file: EOF
  - >-
    Error: lstat /var/lib/postgresql/data/pgdata/pg_wal: no such file or directory
  - >-
    while running pg_controldata to detect WAL segment size: while executing pg_controldata: exit
    status 1
near_misses:
  - >-
    LOG: database system was not properly shut down; automatic recovery in progress
causes:
  - id: container-redis-aof-damaged
    title: Bad file format reading the append only file
    clues:
      - 'reading the append only file'
    summary:
      en: >-
        Redis cannot load its append-only file (AOF), likely because a crash or a full volume left
        it incomplete.
      ja: Redis が追記専用ファイル(AOF)を読み込めません。クラッシュやボリュームの容量不足で不完全になった可能性があります。
    fix:
      en: Stop Redis, and back up the whole data directory.
      ja: Redis を停止し、データディレクトリ全体をバックアップします。
      by_hand: [stop-workload]
    then:
      - en: >-
          In a pod that mounts the volume, find where the damage starts. From Redis 7, FILE is the
          .manifest file in appendonlydir.
        ja: ボリュームをマウントした Pod で、破損が始まる位置を調べます。Redis 7 以降では、FILE は appendonlydir にある .manifest ファイルです。
        command: redis-check-aof FILE
      - en: If you can accept losing the rest of the file, repair it, and then start Redis.
        ja: それ以降の内容を失ってもよい場合は、ファイルを修復してから Redis を起動します。
        by_hand: [start-workload]
        risky: true
        command: redis-check-aof --fix FILE
    risk:
      en: >-
        The repair discards everything after the damaged part. If a replica is healthy,
        resynchronize from it instead.
      ja: 修復すると、破損箇所より後の内容はすべて失われます。正常なレプリカがあれば、代わりにそこから再同期してください。
    examples:
      - >-
        Bad file format reading the append only file appendonly.aof.1.incr.aof: make a backup of
        your AOF file

title: 'WiredTiger.wt: handle-open: open: Operation not permitted'
operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'WiredTiger.wt: handle-open: open: Operation not permitted'
  - 'WiredTiger.wt: handle-open: open: File exists'
  - 'Please ensure your disk supports O_DIRECT'
  - 'Please ensure your drive supports O_DIRECT'
  - 'does not support O_DIRECT flags'
  - 'Unable to initialize backend: errno 524'
  - 'WiredTiger.wt: handle-open: open","error_str":"Operation not permitted'
  - 'lock DB directory: no locks available'
  - 'Underlying file changed by an external force'
  - 'Error 87(The parameter is incorrect.) occurred while opening file'
  - '/var/opt/mssql*(Incorrect function.)'
  - 'storage: sync /*: invalid argument'
  - 'storage: fsync: invalid argument'
  - 'failed to create fsm: invalid argument'
  - 'raft.db: invalid argument'
  - 'new bolt store: invalid argument'
summary:
  en: >-
    The database cannot use its volume, likely because the volume is an SMB or other shared
    filesystem that lacks required features.
  ja: データベースがボリュームを使えません。必要な機能のない SMB などの共有ファイルシステムである可能性があります。
explanation:
  en: >-
    SMB shares such as Azure Files, FUSE mounts and VM shared folders can lack features that
    databases need: locks (Prometheus), mmap (Vault, Consul) or O_DIRECT (MinIO, SQL Server).
    MongoDB cannot open its files on SMB. Elasticsearch and Solr stop if the share or another
    process changes a lock file's timestamp.
  ja: MongoDB は、Azure Files などの SMB 共有ではファイルを開けません。Prometheus にはロック、Vault と Consul には mmap、MinIO と SQL Server には O_DIRECT が必要です。Elasticsearch と Solr は、ロックファイルのタイムスタンプが変わると停止します(ほかのプロセスが触れた場合も同じです)。FUSE のマウントや、VM に共有したフォルダーにも同様の制限があります。
confirm:
  command: kubectl describe pv PV_NAME
  en: Check whether the PV's source is an SMB, NFS or FUSE driver, or a hostPath in a shared folder.
  ja: ソースが SMB、NFS、FUSE のドライバーか、共有フォルダー内の hostPath であることを確認します。
fix:
  en: >-
    Create a PVC with a StorageClass for block storage (BLOCK_CLASS), such as managed-csi on AKS,
    and move the database to it. The class of an existing PVC cannot be changed.
  ja: AKS の managed-csi など、ブロックストレージの StorageClass(BLOCK_CLASS)で PVC を作成し、データベースを移します。既存の PVC のクラスは変更できません。
  by_hand: [create-volume]
  yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: NEW_NAME
      namespace: NAMESPACE
    spec:
      storageClassName: BLOCK_CLASS
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: SIZE
risk:
  en: Keep the old PVC until you have copied the data.
  ja: データをコピーするまで、古い PVC を残してください。
sources:
  - https://github.com/kubernetes/kubernetes/issues/73412
  - https://github.com/bitnami/charts/issues/3106
  - https://github.com/bitnami/bitnami-docker-postgresql/issues/285
  - https://github.com/minio/minio/issues/10277
  - https://github.com/minio/minio/issues/15719
  - https://github.com/bitnami/bitnami-docker-mongodb/issues/206
  - https://github.com/bitnami/charts/issues/20321
  - https://github.com/prometheus/prometheus/issues/13390
  - https://github.com/elastic/elasticsearch/issues/53553
  - https://github.com/rancher/catalog-dockerfiles/issues/56
  - https://github.com/MicrosoftDocs/sql-docs/issues/3678
  - https://github.com/docker/for-win/issues/8488
  - https://github.com/prometheus/prometheus/issues/7677
  - https://github.com/hashicorp/vault/issues/9474
  - https://github.com/helm/charts/issues/5885
  - https://github.com/influxdata/influxdb/issues/4425
  - https://github.com/etcd-io/bbolt/issues/102
examples:
  - >-
    WiredTiger error (1) __posix_open_file, 667: /bitnami/mongodb/data/db/WiredTiger.wt:
    handle-open: open: Operation not permitted
  - >-
    '/data1' does not support O_DIRECT flags, refusing to use
  - >-
    "msg":"__posix_open_file:815:/bitnami/mongodb/data/db/WiredTiger.wt: handle-open:
    open","error_str":"Operation not permitted"
  - >-
    err="opening storage failed: lock DB directory: no locks available"
  - >-
    org.apache.lucene.store.AlreadyClosedException: Underlying file changed by an external force at
    2016-04-03T12:53:54Z
  - >-
    Server Error 87(The parameter is incorrect.) occurred while opening file
    '/var/opt/mssql/data/master.mdf'
  - >-
    ERROR: Setup failed to create the system data directory '/var/opt/mssql/data/':
    0x80070001(Incorrect function.)
  - >-
    Error opening memory series storage: sync /prometheus/labelpair_to_fingerprints: invalid
    argument
  - >-
    Error initializing storage of type raft: failed to create fsm: invalid argument
  - >-
    Failed to start Raft: open /var/lib/consul/raft/raft.db: invalid argument
near_misses:
  - >-
    /data/db/WiredTiger.wt: handle-open: open: Permission denied
  - >-
    The file system does not support O_DIRECT, falling back to buffered I/O

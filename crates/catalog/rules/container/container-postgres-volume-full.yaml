operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'no free disk space for WALs'
  - 'Detected low-disk space condition'
  - 'Insufficient disk space detected in one or more pods'
  - 'pg_wal/*no space left on device'
  - 'pg_wal/*disk quota exceeded'
  - 'pg_xlog/*no space left on device'
  - 'pg_xlog/*disk quota exceeded'
  - 'postmaster.pid*no space left on device'
  - 'postmaster.pid*disk quota exceeded'
unless:
  - 'MountVolume.'
  - 'UnmountVolume.'
  - 'rpc error: code'
  - 'failed to provision'
  - 'OCI runtime'
  - '/var/lib/kubelet/'
  - 'Error response from daemon'
  - 'failed to create containerd'
  - 'mount failed'
  - 'mount.nfs'
  - 'mount error'
  - 'inotify'
  - 'fsnotify'
  - 'watcher'
  - 'failed to watch'
  - 'directory watch'
  - 'add watch'
  - 'cgroup'
  - 'keyring'
  - 'session key'
  - 'semget'
  - 'shmget'
  - 'semaphore'
  - 'mkfs'
  - 'mke2fs'
  - 'resize2fs'
  - 'tail: cannot watch'
  - 'RESOURCE_EXHAUSTED'
  - 'googleapi'
  - 'quota exceeded for'
  - 'no longer exceeded'
  - 'bpf'
  - 'msgget'
  - 'epoll_ctl'
  - 'netlink'
  - 'neighbor table'
  - '#sql'
  - 'fork/exec /proc/self/exe'
overrides:
  - container-volume-full
summary:
  en: >-
    PostgreSQL cannot write, likely because its volume is full or has reached its quota.
  ja: PostgreSQL が書き込めません。ボリュームが満杯か、クォータに達した可能性があります。
explanation:
  en: >-
    Besides growing data, a common cause is that write-ahead log (WAL) files accumulate. PostgreSQL
    keeps them for as long as archiving fails or a replica with a replication slot is stalled.
  ja: データの増加のほか、先行書き込みログ(WAL)の蓄積がよくある原因です。アーカイブが失敗している間や、レプリケーションスロットを持つレプリカが停止している間、PostgreSQL は WAL を保持し続けます。
confirm:
  command: df -h
  en: >-
    In the container, check the usage of the mount that holds the data. If it has free space, check
    inodes (df -i) and the server's quotas.
  ja: コンテナ内で実行し、データのあるマウントを探します。空きがあれば、inode(df -i)とサーバー側のクォータを確認します。
fix:
  en: >-
    Expand the PVC by raising spec.resources.requests.storage; its StorageClass needs
    allowVolumeExpansion set to true. For hostPath or local-path volumes, free up space on the
    node's disk or enlarge it instead. Then, if WAL files take up most of the space, fix WAL
    archiving and any stalled replicas.
  ja: spec.resources.requests.storage を増やして PVC を拡張する。StorageClass の allowVolumeExpansion が true である必要があります。hostPath や local-path では、代わりにノードのディスクを空けるか拡張します。その後、容量の大半を WAL が占めていれば、WAL アーカイブと停止したレプリカを修正します。
risk:
  en: >-
    An expanded volume costs more and cannot be shrunk. Never delete database files, including
    write-ahead log (WAL) files, to free space.
  ja: ボリュームを拡張すると費用が増え、縮小はできません。WAL などのデータベースのファイルを手動で削除しないでください。
sources:
  - https://github.com/zalando/postgres-operator/issues/1491
  - https://github.com/cloudnative-pg/cloudnative-pg/issues/7150
  - https://github.com/CrunchyData/postgres-operator/issues/3271
examples:
  - >-
    FATAL: could not write lock file "postmaster.pid": No space left on device
  - >-
    FATAL: could not write lock file "postmaster.pid": Disk quota exceeded
  - >-
    Status: Not enough disk space Insufficient disk space detected in one or more pods is preventing
    PostgreSQL from running.
near_misses:
  - >-
    could not open file "pg_wal/000000010000000000000001": No such file or directory

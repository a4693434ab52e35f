title: 'could not write lock file "postmaster.pid": No space left on device'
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
  en: PostgreSQL cannot write, likely because its volume is full or has reached its quota.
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
    Expand the PVC to a larger SIZE. Its StorageClass needs allowVolumeExpansion: true.
  ja: >-
    PVC をより大きい SIZE に拡張します。StorageClass に allowVolumeExpansion: true が必要です。
  action: expand-pvc
then:
  - en: >-
      If an operator manages the database, also raise the size in its resource. If pg_wal takes most
      of the space, fix WAL archiving and stalled replicas.
    ja: オペレーターが管理している場合は、そのリソースのサイズも引き上げます。pg_wal が容量の大半を占める場合は、WAL アーカイブと停滞したレプリカを修正します。
risk:
  en: An expanded volume cannot be shrunk. Never delete files in pg_wal to free space.
  ja: 拡張したボリュームは縮小できません。空きを作るために pg_wal のファイルを削除しないでください。
sources:
  - https://github.com/zalando/postgres-operator/issues/1491
  - https://github.com/cloudnative-pg/cloudnative-pg/issues/7150
  - https://github.com/CrunchyData/postgres-operator/issues/3271
  - https://github.com/kubernetes-sigs/cri-tools/blob/ba03eabc14500ba95be34f9cb7149c0f7de6ce33/cmd/crictl/image.go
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
causes:
  - id: container-postgres-volume-full-hostpath
    clues:
      - 'hostPath'
      - 'local-path'
    summary:
      en: >-
        Writes fail, likely because the node's disk is full. A hostPath or local-path volume is only
        a directory on that disk.
      ja: 書き込みが失敗しています。hostPath や local-path のボリュームはノード上のディレクトリにすぎず、ノードのディスクが満杯の可能性があります。
    fix:
      en: Enlarge the node's disk that holds the volume. Expanding the PVC has no effect.
      ja: ボリュームがあるノードのディスクを拡張します。PVC を拡張しても効果はありません。
    then:
      - en: To free space now, remove unused images on the node.
        ja: すぐに空きを作るには、ノードで未使用のイメージを削除します。
        risky: true
        command: crictl rmi --prune
    risk:
      en: >-
        Prune only if every image, including pause, can be pulled again. Never delete a database's
        files to free space.
      ja: イメージの削除は、pause を含むすべてを再取得できる場合に限ってください。空きを作るためにデータベースのファイルを削除しないでください。
    examples:
      - >-
        FATAL: could not write lock file "postmaster.pid": No space left on device storageClassName:
        local-path

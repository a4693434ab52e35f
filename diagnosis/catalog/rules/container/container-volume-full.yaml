title: No space left on device
operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'no space left on device'
  - 'has reached its minimum free drive threshold'
  - 'has reached its minimum free disk threshold'
  - 'database or disk is full'
  - 'disk quota exceeded'
  - '(Errcode: 28)'
  - 'Operating system error number 28 in a file'
  - 'disk resource limit alarm set'
  - 'Free disk space is insufficient'
  - 'Got error 28 from storage engine'
  - 'The table ''*'' is full'
  - 'waiting for someone to free some space'
  - 'Not enough space for compaction, estimated sstables'
  - 'Insufficient disk space to write'
  - 'Insufficient disk space to store'
  - 'read-only mode; check -storage.minFreeDiskSpaceBytes'
  - 'since it has less than -storage.minFreeDiskSpaceBytes'
  - 'Cannot reserve *iB, not enough space'
  - 'drive path full'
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
  - '/dev/shm'
cleared_by:
  - 'disk resource limit alarm cleared'
summary:
  en: Writes fail or are restricted, likely because the volume is full or has reached its quota.
  ja: 書き込みが失敗しているか、制限されています。ボリュームが満杯か、クォータに達した可能性があります。
explanation:
  en: >-
    Volumes often fill up because data or logs are retained too long. Some applications stop writing
    before usage reaches 100%, and some storage systems report a full volume as an exceeded quota.
    If the application writes to a hostPath volume or outside any PVC, it is the node's disk that is
    full.
  ja: データやログの保持期間が長すぎる場合によく起こります。使用率が 100% になる前に書き込みを止めるアプリケーションや、満杯をクォータ超過として報告するストレージもあります。書き込み先が hostPath や PVC 外のパスであれば、満杯なのはノードのディスクです。
confirm:
  command: df -h
  en: >-
    In the container, check the usage of the mount that holds the data. If it has free space, check
    inodes (df -i) and the server's quotas.
  ja: コンテナ内で実行し、データのあるマウントを探します。空きがあれば、inode(df -i)とサーバー側のクォータを確認します。
fix:
  en: Expand the PVC to a larger SIZE.
  ja: PVC をより大きい SIZE に拡張します。
  action: expand-pvc
then:
  - en: If that is refused and the driver supports expansion, allow it and try again.
    ja: 拒否された場合は、ドライバーが拡張に対応していれば、拡張を許可してやり直します。
    command: kubectl patch storageclass STORAGE_CLASS -p '{"allowVolumeExpansion":true}'
risk:
  en: >-
    An expanded volume cannot be shrunk. Never delete a database's files, including its transaction
    logs, to free space.
  ja: 拡張したボリュームは縮小できません。空きを作るために、トランザクションログなどのデータベースのファイルを削除しないでください。
sources:
  - https://github.com/holos-run/holos/issues/97
  - https://github.com/kyma-project/kyma/issues/6094
  - https://github.com/milvus-io/milvus/issues/35791
  - https://github.com/zacheryph/k8s-gitops/pull/3455
  - https://github.com/rabbitmq/rabbitmq-server/blob/5b09e556da53b8473f26843a2493d8460ced8c8e/deps/rabbit/src/rabbit_disk_monitor.erl
  - https://github.com/rabbitmq/rabbitmq-server/blob/5b09e556da53b8473f26843a2493d8460ced8c8e/deps/rabbit/src/rabbit_alarm.erl
  - https://github.com/pingcap/parser/blob/659821e4c1769842b21502b1835e02cb536d6585/mysql/errname.go
  - https://github.com/scylladb/scylla-tools-java/blob/4f1353ba4cbf1bee35dd5109730e3db02359f2e4/src/java/org/apache/cassandra/db/Directories.java
  - https://github.com/scylladb/scylla-tools-java/blob/4f1353ba4cbf1bee35dd5109730e3db02359f2e4/src/java/org/apache/cassandra/db/compaction/CompactionTask.java
  - https://github.com/VictoriaMetrics/VictoriaMetrics/blob/b7ef6cc3ed35c607e053a8b7755fc3b896a10eaa/lib/storage/storage.go
  - https://github.com/VictoriaMetrics/VictoriaMetrics/blob/b7ef6cc3ed35c607e053a8b7755fc3b896a10eaa/app/vmstorage/vmstorage.go
  - https://github.com/ClickHouse/ClickHouse/issues/11247
  - https://github.com/minio/minio/issues/20353
  - https://github.com/kubernetes-sigs/cri-tools/blob/ba03eabc14500ba95be34f9cb7149c0f7de6ce33/cmd/crictl/image.go
examples:
  - >-
    java.io.IOException: No space left on device
  - >-
    OSError: [Errno 122] Disk quota exceeded
  - >-
    Storage backend has reached its minimum free drive threshold. Please delete a few objects to
    proceed.
  - >-
    Free disk space is insufficient. Free bytes: 40960. Limit: 50000000
  - >-
    DB::Exception: Cannot reserve 1.00 MiB, not enough space.
  - >-
    Error: srcVolume: .minio.sys/tmp, dstVolume: chunks - error drive path full
    (*errors.errorString)
near_misses:
  - >-
    inotify_add_watch /data/app: no space left on device
  - >-
    Error: ENOSPC: System limit for number of file watchers reached
  - >-
    mkdir /sys/fs/cgroup/memory/kubepods/pod1f0c: no space left on device
  - >-
    unable to join session keyring: unable to create session key: disk quota exceeded
  - >-
    request failed, errcode: 28001
  - >-
    Unable to update BPF policy map: no space left on device
  - >-
    Free disk space is sufficient. Free bytes: 90000000. Limit: 50000000
  - >-
    The table '/tmp/#sql1_2' is full
causes:
  - id: container-volume-full-hostpath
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
        java.io.IOException: No space left on device storageClassName: local-path
  - id: container-volume-full-nfs
    clues:
      - 'Type: NFS'
      - 'nfs.csi.k8s.io'
      - 'nfs-client'
      - 'nfs-subdir'
    summary:
      en: Writes fail, likely because the export on the NFS server is full or has reached a quota.
      ja: 書き込みが失敗しています。NFS サーバーのエクスポートが満杯か、クォータに達した可能性があります。
    fix:
      en: >-
        On the NFS server, enlarge the exported filesystem or raise the quota. The PVC's size has no
        effect, and all volumes on the export share its space.
      ja: NFS サーバーで、エクスポートしたファイルシステムを拡張するか、クォータを引き上げます。PVC のサイズは影響せず、同じエクスポートのすべてのボリュームが容量を共有します。
    examples:
      - >-
        java.io.IOException: No space left on device storageClassName: nfs-client

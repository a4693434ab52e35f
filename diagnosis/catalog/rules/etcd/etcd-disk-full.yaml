title: failed to save Raft hard state and entries…no space left on device
operation: etcd
persistence: unknown
confidence: likely
patterns:
  - '/member/wal*no space left on device'
  - '/member/snap*no space left on device'
  - 'failed to save Raft*no space left on device'
  - 'raft save state and entries error*no space left on device'
  - 'cannot access data directory*no space left on device'
  - '/var/lib/etcd*no space left on device'
  - '/db/etcd*no space left on device'
  - 'creating new wal file*no space left on device'
  - 'open wal error: no space left on device'
overrides:
  - container-volume-full
  - etcd-data-directory-permissions
  - etcd-database-damaged
summary:
  en: etcd cannot write its data, likely because the disk that holds its data directory is full.
  ja: etcd がデータを書き込めません。データディレクトリのあるディスクが満杯の可能性があります。
explanation:
  en: >-
    etcd stops if it cannot write its WAL or database. On a shared root disk, images, logs and saved
    snapshots often take the space. This differs from the NOSPACE alarm, which concerns etcd's own
    quota.
  ja: etcd は、WAL やデータベースに書き込めないと停止します。ルートディスクを共用している場合は、イメージ、ログ、保存したスナップショットが容量を占めていることがよくあります。etcd 自身のクォータによる NOSPACE アラームとは別の問題です。
confirm:
  command: df -h
  en: >-
    Run this on the member's host and check the filesystem of the data directory, such as
    /var/lib/etcd.
  ja: メンバーのホストで実行し、/var/lib/etcd などのデータディレクトリがあるファイルシステムを確認します。
fix:
  en: >-
    Enlarge the disk, or move logs and old backups elsewhere, and then restart etcd. Give etcd a
    dedicated disk.
  ja: ディスクを拡張するか、ログや古いバックアップを別の場所に移してから、etcd を再起動します。etcd には専用のディスクを用意します。
risk:
  en: >-
    When you free up space, never delete files under member/wal or member/snap in etcd's data
    directory. That destroys the member's data.
  ja: member/wal や member/snap のファイルは削除しないでください。メンバーのデータが壊れます。
lesson: quorum
sources:
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/server/etcdserver/raft.go
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/server/etcdserver/bootstrap.go
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/maintenance.md
examples:
  - >-
    {"level":"fatal","msg":"failed to save Raft hard state and entries","error":"no space left on
    device"}
  - >-
    etcd[912]: failed to allocate space when creating new wal file (no space left on device)
near_misses:
  - >-
    etcdserver: mvcc: database space exceeded

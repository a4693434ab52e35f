title: leader failed to send out heartbeat on time; took too long
operation: etcd
persistence: unknown
confidence: likely
patterns:
  - 'slow fdatasync'
  - 'sync duration of*expected less than'
  - 'failed to send out heartbeat on time'
overrides:
  - etcd-request-timed-out
summary:
  en: etcd is stalling, likely because its disk is too slow or is shared with other heavy I/O.
  ja: etcd の処理が滞っています。ディスクが遅いか、ほかの重い I/O と競合している可能性があります。
explanation:
  en: >-
    etcd syncs every write to disk, so slow syncs delay heartbeats and cause timeouts and leader
    elections. Hard disks, SD cards, network storage and throttled cloud disks are typical causes,
    followed by CPU starvation. The 99th percentile of the etcd_disk_wal_fsync_duration_seconds
    metric should be below 10 ms. An isolated warning needs no action.
  ja: etcd は書き込みのたびにディスクへ同期するため、同期が遅いとハートビートが遅れ、タイムアウトやリーダー選出が起こります。HDD、SD カード、ネットワークストレージ、性能を制限されたクラウドディスクが主な原因で、次に多いのが CPU 不足です。メトリクス etcd_disk_wal_fsync_duration_seconds の 99 パーセンタイルは 10 ms 未満が目安です。単発の警告であれば対処は不要です。
confirm:
  command: kubectl logs -n kube-system -l component=etcd --tail=5000 | grep -c -e fdatasync -e 'heartbeat on time'
  en: >-
    Count the slow disk warnings in etcd's log. A high count indicates a persistent problem. On k3s,
    search the output of journalctl -u k3s instead.
  ja: etcd のログにあるディスク遅延の警告を数えます。件数が多ければ継続的な問題です。k3s では、代わりに journalctl -u k3s の出力を検索します。
fix:
  en: >-
    Put etcd's data directory on a dedicated SSD, or raise the disk's IOPS. Move I/O-heavy workloads
    off the control plane nodes, and make sure that etcd has enough CPU.
  ja: etcd のデータディレクトリを専用の SSD に置くか、ディスクの IOPS を引き上げます。I/O の多いワークロードをコントロールプレーンノードから移し、etcd に十分な CPU を確保します。
risk:
  en: >-
    Before moving etcd's data directory, save a snapshot. Stop and move one member at a time to keep
    quorum. With a single member, the API is unavailable during the move.
  ja: etcd のデータディレクトリを移す場合は、スナップショットを保存し、クォーラムを保つため 1 メンバーずつ停止して移してください。単一メンバーでは、移行中は API が停止します。
lesson: quorum
sources:
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/faq.md
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/server/storage/wal/wal.go
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/server/etcdserver/raft.go
examples:
  - >-
    {"level":"warn","msg":"slow fdatasync","took":"3.2s","expected-duration":"1s"}
  - >-
    leader failed to send out heartbeat on time; took too long, leader is overloaded likely from
    slow disk
near_misses:
  - >-
    {"level":"info","msg":"finished scheduled compaction","took":"21ms"}

operation: etcd
persistence: permanent
confidence: likely
fault: etcd-data-damaged
patterns:
  - 'failed to recover v3 backend from snapshot'
  - 'recovering backend from snapshot error'
  - 'snap: snapshot file doesn''t exist'
  - 'freepages: failed to get all reachable pages'
  - 'panic: invalid freelist page'
  - 'panic: invalid page type'
  - 'panic: page*already freed'
  - 'Page expected to be*but self identifies as'
  - '/snap/db*invalid database'
  - 'walpb: crc mismatch'
  - 'wal: crc mismatch'
  - 'failed to read WAL, cannot be repaired'
  - 'read wal error*cannot be repaired'
  - 'wal: file not found'
  - 'wal: snapshot not found'
  - 'wal: slice bounds out of range'
  - 'wal: max entry size limit exceeded'
  - 'wal: file sequence numbers'
  - '[wal] max entry size limit exceeded'
context:
  - 'etcd['
  - 'etcdserver'
  - 'etcdmain'
  - 'etcd.service'
  - 'logs etcd-'
  - 'kube-system etcd-'
  - 'go.etcd.io/etcd'
  - 'k3s-io/etcd'
  - 'coreos/etcd'
  - 'mvcc/backend'
  - '/member/snap'
  - 'backend from snapshot'
  - 'snap: snapshot file'
  - 'wal: '
  - 'walpb: '
  - 'read WAL'
  - '[wal] max entry'
  - 'starting an etcd server'
  - 'etcd-version'
unless:
  - 'containerd/metadata'
  - 'containerd/containerd'
summary:
  en: >-
    An etcd member cannot start, likely because a power loss or disk fault damaged its database file
    or write-ahead log (WAL).
  ja: etcd メンバーが起動できません。電源断やディスク障害で、データベースファイルか先行書き込みログ(WAL)が破損した可能性があります。
explanation:
  en: >-
    A file under member/snap or member/wal in etcd's data directory is damaged, missing or out of
    date. This can also happen if the storage loses acknowledged writes, WAL files are deleted, or
    the directory was copied from a running member.
  ja: member/snap か member/wal のファイルが破損しているか、欠落しているか、古くなっています。完了した書き込みを失うストレージ、WAL ファイルの削除、稼働中のメンバーのディレクトリのコピーも原因になります。
confirm:
  command: etcdctl endpoint status -w table
  en: >-
    Run this on each of the other members, with etcd's client certificates. A majority is still
    healthy if they respond and one shows true under IS LEADER. Before etcd 3.4, set ETCDCTL_API=3.
  ja: etcd のクライアント証明書を指定して、ほかの各メンバーで実行します。応答があり、IS LEADER が true のメンバーがあれば、過半数は正常です。etcd 3.3 以前では ETCDCTL_API=3 を設定します。
fix:
  en: >-
    Stop the member and back up its data directory. If most members are healthy, run etcdctl member
    remove and add the member again with an empty data directory. Only if no majority can start,
    stop all members and API servers and run etcdutl snapshot restore with --bump-revision and
    --mark-compacted. On k3s and RKE2, restore with --cluster-reset and --cluster-reset-restore-path
    instead.
  ja: メンバーを停止し、データディレクトリをバックアップする。過半数が正常なら、etcdctl member remove で削除し、空のデータディレクトリで追加し直す。過半数を起動できない場合に限り、全メンバーと API サーバーを停止し、--bump-revision と --mark-compacted を付けて etcdutl snapshot restore を実行する(k3s と RKE2 では --cluster-reset と --cluster-reset-restore-path)。
risk:
  en: >-
    If you restore a snapshot, you lose the changes made after it was taken, and every member must
    use the same snapshot. In a single-member cluster, emptying the data directory erases all data,
    so keep a backup. The restore command differs in older etcd releases.
  ja: 復元すると、スナップショット以降の変更は失われます。単一メンバーでデータディレクトリを空にするとクラスターの全オブジェクトが消えるため、バックアップは必ず残してください。全メンバーを同じスナップショットから復元してください。古い etcd では復元コマンドが異なります。
lesson: quorum
sources:
  - https://github.com/etcd-io/etcd/issues/11949
  - https://github.com/etcd-io/etcd/issues/14569
  - https://github.com/etcd-io/etcd/issues/16596
  - https://github.com/etcd-io/bbolt/blob/4e65d8fd8c1f47f9da9baec7f8728f93a3b84a70/db.go
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/recovery.md
  - https://github.com/etcd-io/etcd/issues/11220
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/server/storage/wal/wal.go
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/server/storage/wal/decoder.go
  - https://github.com/etcd-io/etcd/blob/005ef87b2f8a219630d1761cb67c90ae31fe9db7/server/embed/etcd.go
examples:
  - >-
    panic: failed to recover v3 backend from snapshot
  - >-
    etcd[6323]: panic: freepages: failed to get all reachable pages (page 12: multiple references)
  - >-
    etcdserver: read wal error (walpb: crc mismatch) and cannot be repaired
near_misses:
  - >-
    containerd[812]: panic: invalid freelist page: 56, page type is leaf
  - >-
    {"level":"info","msg":"created a new WAL segment"}
  - >-
    panic: freepages: failed to get all reachable pages (page 3: multiple references) goroutine 1
    [running]: go.etcd.io/bbolt.(*DB).freepages

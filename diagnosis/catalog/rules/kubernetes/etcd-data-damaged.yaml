title: 'panic: freepages: failed to get all reachable pages'
simulated: true
operation: etcd
persistence: permanent
confidence: certain
patterns:
  - 'failed to get all reachable pages'
  - 'failed to recover v3 backend from snapshot'
  - 'etcdserver: corrupt cluster'
  - 'alarm:CORRUPT'
  - 'walpb: crc mismatch'
summary:
  en: The data of an etcd member is corrupt.
  ja: etcd のメンバーのデータが破損しています。
explanation:
  en: >-
    A power failure or a faulty disk can damage the database or the write-ahead log. While a
    majority of the members is healthy, the damaged member can get a new copy from them. Otherwise,
    as in a cluster with one member, the cluster has to be restored from a snapshot.
  ja: 停電やディスクの故障で、データベースや WAL が破損することがあります。過半数のメンバーが正常であれば、破損したメンバーはそこからデータを取得し直せます。メンバーが 1 つのクラスターなど、そうでない場合はスナップショットからの復元が必要です。
confirm:
  command: etcdctl endpoint health --endpoints=ENDPOINTS
  en: >-
    List the client URLs of all members in ENDPOINTS, and add your certificate options. Check
    whether a majority is healthy.
  ja: ENDPOINTS に全メンバーのクライアント URL を指定し、証明書のオプションを加えます。過半数が正常か確認します。
fix:
  en: >-
    Save a snapshot from a healthy member, whose client URL is ENDPOINT. Add your certificate
    options.
  ja: 正常なメンバー (クライアント URL は ENDPOINT) からスナップショットを保存します。証明書のオプションを加えてください。
  risky: true
  command: date +etcd-backup-%s.db | xargs etcdctl --endpoints=ENDPOINT snapshot save
then:
  - en: If a majority is healthy, stop the damaged member, and move its data directory aside.
    ja: 過半数が正常であれば、破損したメンバーを停止し、そのデータディレクトリを退避します。
  - en: >-
      Run etcdctl member remove and etcdctl member add against a healthy member, and start the
      member with --initial-cluster-state=existing and all members in --initial-cluster. Then disarm
      any CORRUPT alarm.
    ja: 正常なメンバーに対して etcdctl member remove と etcdctl member add を実行し、--initial-cluster に全メンバーを指定し、--initial-cluster-state=existing でメンバーを起動します。その後、CORRUPT アラームがあれば解除します。
  - en: >-
      Only if no majority is healthy, stop all members and API servers instead, back up the data
      directories, and restore every member from the same snapshot, with --bump-revision and
      --mark-compacted.
    ja: 過半数が正常でない場合に限り、代わりに全メンバーと API サーバーを停止し、データディレクトリをバックアップしてから、--bump-revision と --mark-compacted を付けて、同じスナップショットで全メンバーを復元します。
    alternative: true
    risky: true
risk:
  en: >-
    Without a healthy majority, this member may hold the only recent data. Keep its data directory.
    Restoring discards all writes made after the snapshot.
  ja: 過半数が正常でない場合、最新のデータはこのメンバーにしかないことがあります。データディレクトリは残してください。復元すると、スナップショット以降の書き込みはすべて失われます。
lesson: quorum
sources:
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/data_corruption.md
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/recovery.md
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/client/v3/snapshot/v3_snapshot.go
examples:
  - >-
    panic: freepages: failed to get all reachable pages (page 12: multiple references)
  - >-
    rpc error: code = DataLoss desc = etcdserver: corrupt cluster
near_misses:
  - >-
    etcdserver: mvcc: database space exceeded

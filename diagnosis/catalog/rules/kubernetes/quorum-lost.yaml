title: 'is unhealthy: failed to commit proposal: context deadline exceeded'
simulated: true
operation: etcd
persistence: permanent
confidence: likely
patterns:
  - 'failed to commit proposal'
  - 'etcdserver: no leader'
  - 'etcdserver: request timed out'
summary:
  en: etcd cannot accept writes, likely because it has lost quorum.
  ja: etcd が書き込みを受け付けません。クォーラムを失っている可能性があります。
explanation:
  en: >-
    etcd needs a majority of its voting members: 2 of 3, or 3 of 5. Without one, running pods keep
    running, but nothing can be scheduled or changed, and members cannot be added or removed. If
    only a minority of the endpoints report this error, the cluster still has quorum.
  ja: etcd には、投票メンバーの過半数 (3 台中 2 台、5 台中 3 台) が必要です。過半数がないと、実行中の Pod は動き続けますが、スケジュールや変更はできず、メンバーの追加や削除もできません。このエラーが一部の少数のエンドポイントだけで出る場合、クォーラムは保たれています。
confirm:
  command: etcdctl endpoint health --endpoints=ENDPOINTS
  en: >-
    List the client URLs of all members in ENDPOINTS, and add your certificate options. Without
    quorum, no member is healthy.
  ja: ENDPOINTS に全メンバーのクライアント URL を指定し、証明書のオプションを加えます。クォーラムがなければ、正常なメンバーは 1 つもありません。
fix:
  en: >-
    Start the members that are down, and make sure that they can reach each other on port 2380. If
    their data is intact, nothing else is needed.
  ja: 停止しているメンバーを起動し、ポート 2380 で相互に通信できるようにします。データが無事であれば、ほかの対処は不要です。
then:
  - en: >-
      Only if a majority has lost its data, stop all members and API servers, back up the data
      directories, and restore every member from the same snapshot, with --bump-revision and
      --mark-compacted.
    ja: 過半数のメンバーがデータを失った場合に限り、全メンバーと API サーバーを停止し、データディレクトリをバックアップしてから、--bump-revision と --mark-compacted を付けて、同じスナップショットで全メンバーを復元します。
    risky: true
risk:
  en: >-
    Restoring discards all writes made after the snapshot. Never restore while an old member might
    come back.
  ja: 復元すると、スナップショット以降の書き込みはすべて失われます。古いメンバーが復帰しうる間は、決して復元しないでください。
lesson: quorum
sources:
  - https://etcd.io/docs/v3.6/op-guide/failures/
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/recovery.md
examples:
  - >-
    https://10.8.0.13:2379 is unhealthy: failed to commit proposal: context deadline exceeded
  - >-
    rpc error: code = Unavailable desc = etcdserver: no leader
near_misses:
  - >-
    https://10.8.0.11:2379 is healthy: successfully committed proposal: took = 9.1ms

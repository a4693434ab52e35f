title: Failed to defragment etcd member[…] (context deadline exceeded)
operation: etcd
persistence: unknown
confidence: likely
patterns:
  - 'Failed to defragment etcd member*context deadline exceeded'
summary:
  en: >-
    etcd's defragmentation timed out, likely because it takes longer than the client waits, 5
    seconds by default in etcdctl.
  ja: etcd のデフラグがタイムアウトしました。クライアントの待ち時間(etcdctl のデフォルトは 5 秒)より長くかかっている可能性があります。
explanation:
  en: >-
    A large database or a slow disk needs longer, and the member usually finishes after the client
    gives up. A wrong endpoint or missing client certificates cause the same timeout.
  ja: データベースが大きい場合やディスクが遅い場合は時間がかかり、通常はクライアントが待機をやめた後もメンバーが処理を完了します。エンドポイントの誤りやクライアント証明書の不足でも、同じタイムアウトになります。
confirm:
  command: etcdctl endpoint status -w table
  en: >-
    Check whether the member responds, using the same endpoint and certificates. If it does, check
    whether DB SIZE has dropped.
  ja: 同じエンドポイントと証明書で実行します。応答があれば、DB SIZE が減ったかを確認します。
fix:
  en: >-
    Wait until the member responds. If DB SIZE has not dropped and all members are healthy, save a
    snapshot and retry with a longer timeout, on one member at a time.
  ja: メンバーが応答するまで待ちます。DB SIZE が減っておらず、全メンバーが正常であれば、スナップショットを保存し、タイムアウトを延ばして 1 台ずつ再実行します。
  command: etcdctl defrag --command-timeout=5m
risk:
  en: A member serves no requests during defragmentation.
  ja: デフラグ中のメンバーはリクエストを処理しません。
sources:
  - https://github.com/etcd-io/etcd/issues/8260
  - https://github.com/etcd-io/etcd/pull/13530
  - https://github.com/etcd-io/etcd/issues/7551
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/maintenance.md
examples:
  - >-
    Failed to defragment etcd member[127.0.0.1:2379] (context deadline exceeded)
near_misses:
  - >-
    Finished defragmenting etcd member[127.0.0.1:2379]

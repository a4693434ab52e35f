title: 'Error: unhealthy cluster'
simulated: true
operation: etcd
persistence: unknown
confidence: certain
patterns:
  - 'Error: unhealthy cluster'
  - 'etcdserver: request timed out'
  - 'etcdserver: leader changed'
  - 'apply request took too long'
  - 'health check for peer*could not connect'
  - '[-]etcd failed'
summary:
  en: At least one etcd member is failing, slow or unreachable.
  ja: etcd の 1 つ以上のメンバーが、失敗しているか、遅いか、到達できません。
explanation:
  en: >-
    etcdctl prints this if any endpoint fails its health check, even if the cluster still has
    quorum. The real error is in the log of that member. Common ones are a slow disk, an expired
    certificate and a blocked peer port. Wrong certificate options for etcdctl give the same result.
  ja: etcdctl は、クォーラムが保たれていても、ヘルスチェックに失敗したエンドポイントが 1 つあればこのメッセージを出力します。本当のエラーはそのメンバーのログにあります。よくあるのは、遅いディスク、期限切れの証明書、ピア用ポートの遮断です。etcdctl の証明書のオプションが誤っていても同じ結果になります。
confirm:
  command: etcdctl endpoint health --endpoints=ENDPOINTS
  en: >-
    List the client URLs of all members in ENDPOINTS, and add your certificate options. Find the
    unhealthy members.
  ja: ENDPOINTS に全メンバーのクライアント URL を指定し、証明書のオプションを加えます。異常なメンバーを探します。
fix:
  en: >-
    Paste the output of etcdctl and the log of the unhealthy member into the diagnosis (tsunagu
    why), which looks for the specific cause and its fix.
  ja: etcdctl の出力と異常なメンバーのログを診断 (tsunagu why) に貼り付けて、具体的な原因と対処を調べます。
lesson: quorum
sources:
  - https://etcd.io/docs/v3.6/op-guide/failures/
  - https://etcd.io/docs/v3.6/tuning/
examples:
  - >-
    Error: unhealthy cluster
  - >-
    Error from server: etcdserver: request timed out
near_misses:
  - >-
    https://10.8.0.11:2379 is healthy: successfully committed proposal: took = 9.1ms

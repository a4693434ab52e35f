title: not a member of the etcd cluster
operation: etcd
persistence: unknown
confidence: likely
patterns:
  - 'not a member of the etcd cluster'
summary:
  en: >-
    The k3s or RKE2 server does not match its etcd member entry, likely because the node's IP
    address changed.
  ja: k3s または RKE2 のサーバーが etcd のメンバー登録と一致しません。ノードの IP アドレスが変わった可能性があります。
explanation:
  en: >-
    Embedded etcd records each server's name and peer address. After a new DHCP lease, a different
    interface or a changed node-ip, the server no longer finds itself in that list. The message
    shows the recorded address after "Found" and the current one after "expect".
  ja: 組み込みの etcd は、各サーバーの名前とピアアドレスを記録します。DHCP による再割り当て、インターフェースの変更、node-ip の変更があると、サーバーは一覧に自身を見つけられません。メッセージの Found の後が記録済みのアドレス、expect の後が現在のアドレスです。
confirm:
  command: journalctl -u k3s -u rke2-server | grep 'member of the etcd cluster'
  en: >-
    On the server, check whether its address after "Found" differs from the address after "expect".
  ja: サーバーで実行します。そのサーバーのアドレスが、Found と expect で異なっています。
fix:
  en: >-
    Give the node its previous address, make that address static and set node-ip. If the address
    must change and the cluster is healthy, delete the Node, stop its service, move server/db aside
    and rejoin through another server. In a single-server cluster, back up server/db and the token,
    stop the service and run the server once with --cluster-reset.
  ja: ノードのアドレスを元に戻して固定し、node-ip を設定します。アドレスを変える必要がある場合は、正常なクラスターから Node を削除し、サービスを停止して server/db を退避してから、別のサーバー経由で参加し直します。単一サーバーでは、server/db とトークンをバックアップし、サービスを停止して --cluster-reset 付きで一度実行します。
risk:
  en: >-
    Starting a server with --cluster-reset removes all other etcd members, so do not use that flag
    while other servers are running. Save an etcd snapshot before you remove a server.
  ja: --cluster-reset はほかのメンバーをすべて外すため、ほかのサーバーの稼働中には使わないでください。サーバーを削除する前にスナップショットを保存してください。
lesson: quorum
sources:
  - https://github.com/k3s-io/k3s/issues/4296
  - https://github.com/k3s-io/k3s/issues/2732
  - https://github.com/k3s-io/k3s/issues/7148
  - https://github.com/k3s-io/k3s/issues/10362
examples:
  - >-
    Failed to test data store connection: this server is a not a member of the etcd cluster. Found
    [server-1-95aeb14b=https://10.0.0.100:2380], expect: server-1-95aeb14b=10.0.0.101
near_misses:
  - >-
    Adding member server-2=https://10.0.0.12:2380 to etcd cluster

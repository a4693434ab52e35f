title: 'etcdserver: request is too large'
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'etcdserver: request is too large'
summary:
  en: >-
    etcd rejected a write because the object exceeds the request size limit, which is 1.5 MiB by
    default.
  ja: オブジェクトがリクエストの上限(デフォルトは 1.5 MiB)を超えているため、etcd が書き込みを拒否しました。
explanation:
  en: >-
    The limit applies to each request and has nothing to do with free disk space or the database
    quota. An object's status and annotations count toward its size.
  ja: この上限はリクエストごとに適用され、ディスクの空き容量やデータベースのクォータとは無関係です。オブジェクトの status やアノテーションもサイズに含まれます。
confirm:
  command: du -h MANIFEST_FILE
  en: >-
    Check the size of the rejected manifest. If a controller sent the request, its log names the
    object. Replace MANIFEST_FILE with the manifest's path.
  ja: 拒否されたマニフェストのサイズを確認します。コントローラーからのリクエストなら、そのログで対象のオブジェクトを確認します。
fix:
  en: >-
    Split the object, or keep large data in a volume or object storage. On a self-managed cluster,
    you can raise etcd's --max-request-bytes.
  ja: オブジェクトを分割するか、大きなデータをボリュームやオブジェクトストレージに置きます。自己管理のクラスターでは、etcd の --max-request-bytes を増やすこともできます。
risk:
  en: >-
    Raising the request size limit allows larger requests, which slow down etcd for every client.
    When you change the limit, restart members one at a time.
  ja: リクエストサイズの上限を引き上げると、大きなリクエストがすべてのクライアントに対する etcd の応答を遅くします。上限を変更するときは、メンバーを 1 つずつ再起動してください。
lesson: quorum
sources:
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/api/v3rpc/rpctypes/error.go
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.5/dev-guide/limit.md
examples:
  - >-
    Error from server: etcdserver: request is too large
near_misses:
  - >-
    413 Request Entity Too Large

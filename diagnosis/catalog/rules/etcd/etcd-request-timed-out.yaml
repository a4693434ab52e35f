title: 'etcdserver: request timed out'
operation: etcd
persistence: unknown
confidence: generic
patterns:
  - 'etcdserver: request timed out'
  - 'etcdserver: leader changed'
  - 'waiting for ReadIndex response took too long'
  - 'apply request took too long*"took":"1.'
  - 'apply request took too long*"took":"2.'
  - 'apply request took too long*"took":"3.'
  - 'apply request took too long*"took":"4.'
  - 'apply request took too long*"took":"5.'
  - 'apply request took too long*"took":"6.'
  - 'apply request took too long*"took":"7.'
  - 'apply request took too long*"took":"8.'
  - 'apply request took too long*"took":"9.'
  - 'took too long (1.*s) to execute'
  - 'took too long (2.*s) to execute'
  - 'took too long (3.*s) to execute'
  - 'took too long (4.*s) to execute'
  - 'took too long (5.*s) to execute'
  - 'took too long (6.*s) to execute'
  - 'took too long (7.*s) to execute'
  - 'took too long (8.*s) to execute'
  - 'took too long (9.*s) to execute'
  - 'etcdserver: too many requests'
summary:
  en: >-
    etcd did not respond in time, likely because its disk is slow or the control plane node is
    overloaded.
  ja: etcd が時間内に応答しませんでした。ディスクが遅いか、コントロールプレーンノードが過負荷の可能性があります。
explanation:
  en: >-
    A write completes only after a majority of members has synced it to disk. A single timeout
    during a leader election or an upgrade is normal, and a retry succeeds. Repeated timeouts point
    to slow disks, CPU starvation, network latency between members or lost quorum.
  ja: 書き込みは、過半数のメンバーがディスクに同期して初めて完了します。リーダー選出やアップグレード中の単発の失敗は正常で、再試行すれば成功します。繰り返す場合は、ディスクの遅さ、CPU 不足、メンバー間のネットワーク遅延、クォーラムの喪失が疑われます。
confirm:
  command: etcdctl endpoint status -w table
  en: >-
    Check that every member responds and that there is one leader. Run the command twice on each
    member, with etcd's client certificates. A rising RAFT TERM indicates repeated elections.
  ja: etcd のクライアント証明書を指定して、各メンバーで 2 回実行します。全メンバーが応答し、リーダーが 1 つなら正常です。RAFT TERM が増えていれば、選出が繰り返されています。
fix:
  en: >-
    Retry the request first. If the timeouts continue, start any stopped member, put etcd on a
    dedicated SSD, and reduce other load on the control plane nodes. On a managed cluster, contact
    the provider.
  ja: まず再試行します。繰り返す場合は、停止したメンバーを復旧し、etcd を専用の SSD に置き、コントロールプレーンノードのほかの負荷を減らします。マネージドクラスターではプロバイダーに問い合わせます。
risk:
  en: >-
    A write that timed out may still have been applied. Before moving etcd to another disk, save a
    snapshot, and move one member at a time.
  ja: タイムアウトした書き込みが適用されていることもあります。etcd を別のディスクに移す場合は、スナップショットを保存し、1 メンバーずつ移してください。
lesson: quorum
sources:
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/faq.md
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/server/etcdserver/errors/errors.go
  - https://github.com/etcd-io/etcd/blob/v3.4.0/etcdserver/util.go
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/server/etcdserver/v3_server.go
examples:
  - >-
    Error from server: etcdserver: request timed out
  - >-
    {"level":"warn","msg":"apply request took too long","took":"4.81s","expected-duration":"100ms"}
near_misses:
  - >-
    {"level":"warn","msg":"apply request took too
    long","took":"112.4ms","expected-duration":"100ms"}
  - >-
    etcdserver: apply entries took too long [12.1ms for 1 entries]

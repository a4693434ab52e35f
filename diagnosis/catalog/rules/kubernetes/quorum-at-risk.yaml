title: 'etcdserver: re-configuration failed due to not enough started members'
simulated: true
operation: etcd
persistence: permanent
confidence: certain
patterns:
  - 'not enough started members'
  - 'etcdserver: unhealthy cluster'
  - 'is unhealthy: failed to connect'
summary:
  en: etcd is available, but has too few running members to tolerate another failure.
  ja: etcd は利用できますが、動作中のメンバーが少なく、次の障害には耐えられません。
explanation:
  en: >-
    A member that is down still counts toward the size of the cluster. With 2 of 3 running, one more
    failure stops all writes. Adding a replacement first would raise the quorum to 3, so etcd
    rejects membership changes that endanger the quorum.
  ja: 停止中のメンバーもクラスターの台数に数えられます。3 台中 2 台で動いている場合、もう 1 台の障害で書き込みがすべて止まります。代わりのメンバーを先に追加するとクォーラムが 3 に増えるため、etcd はクォーラムを危うくするメンバー変更を拒否します。
confirm:
  command: etcdctl endpoint health --endpoints=ENDPOINTS
  en: >-
    List the client URLs of all members in ENDPOINTS, and add your certificate options. Count the
    healthy members.
  ja: ENDPOINTS に全メンバーのクライアント URL を指定し、証明書のオプションを加えます。正常なメンバーを数えます。
fix:
  en: >-
    Save a snapshot from a healthy member, whose client URL is ENDPOINT. Add your certificate
    options.
  ja: 正常なメンバー (クライアント URL は ENDPOINT) からスナップショットを保存します。証明書のオプションを加えてください。
  command: date +etcd-backup-%s.db | xargs etcdctl --endpoints=ENDPOINT snapshot save
then:
  - en: >-
      Start the members that are down. To replace one whose data is lost, run etcdctl member remove
      before etcdctl member add.
    ja: 停止しているメンバーを起動します。データを失ったメンバーを置き換えるには、etcdctl member add の前に etcdctl member remove を実行します。
risk:
  en: Do not restart or remove a healthy member until the others are back, or etcd can lose quorum.
  ja: ほかのメンバーが復帰するまで、正常なメンバーを再起動したり削除したりしないでください。クォーラムを失うおそれがあります。
lesson: quorum
sources:
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/faq.md
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/runtime-configuration.md
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/client/v3/snapshot/v3_snapshot.go
examples:
  - >-
    etcdserver: re-configuration failed due to not enough started members
  - >-
    http://10.20.0.21:2379 is unhealthy: failed to connect: dial tcp 10.20.0.21:2379: getsockopt:
    connection refused
near_misses:
  - >-
    https://10.8.0.11:2379 is healthy: successfully committed proposal: took = 9.1ms

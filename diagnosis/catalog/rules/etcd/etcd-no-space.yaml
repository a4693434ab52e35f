title: 'etcdserver: mvcc: database space exceeded'
operation: etcd
persistence: permanent
confidence: certain
fault: etcd-no-space
patterns:
  - 'database space exceeded'
  - 'alarm:NOSPACE'
  - 'ALARM NOSPACE'
  - 'alarm raised*NOSPACE'
  - 'etcdserver: no space'
unless:
  - 'disarm'
summary:
  en: >-
    etcd rejects writes because its database has reached the space quota and raised the NOSPACE
    alarm.
  ja: データベースが容量のクォータに達して NOSPACE アラームが発生したため、etcd が書き込みを拒否しています。
explanation:
  en: >-
    The quota is 2 GiB by default and is independent of free disk space. Old revisions,
    fragmentation or a flood of objects such as Events fill it. The alarm stays on after space is
    freed, until it is disarmed. Outside a Kubernetes control plane, etcd needs
    --auto-compaction-retention to discard old revisions.
  ja: クォータはデフォルトで 2 GiB で、ディスクの空き容量とは無関係です。古いリビジョン、断片化、Event などの大量のオブジェクトで埋まります。アラームは、空きを作っても解除するまで残ります。Kubernetes のコントロールプレーン以外の etcd で古いリビジョンを破棄するには、--auto-compaction-retention が必要です。
confirm:
  command: etcdctl endpoint status --cluster -w table
  en: >-
    Check whether DB SIZE is near the quota and ERRORS shows NOSPACE. Run the command on a control
    plane node with etcd's client certificates.
  ja: コントロールプレーンノードで、etcd のクライアント証明書を指定して実行します。DB SIZE がクォータに近く、ERRORS に NOSPACE が表示されます。
fix:
  en: On a control plane node, give etcdctl its certificates. These are kubeadm's paths.
  ja: コントロールプレーンノードで、etcdctl に証明書を指定します。次は kubeadm のパスです。
  command: export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
then:
  - en: Save a snapshot.
    ja: スナップショットを保存します。
    command: date +backup-%s.db | xargs etcdctl snapshot save
  - en: Discard old revisions.
    ja: 古いリビジョンを破棄します。
    command: >-
      etcdctl endpoint status -w json | grep -o '"revision":[0-9]*' | cut -d: -f2 | xargs etcdctl compact
  - en: Defragment each member in turn.
    ja: 各メンバーを順にデフラグします。
    risky: true
    command: etcdctl defrag --cluster --command-timeout=5m
  - en: Clear the alarm. If it returns, raise --quota-backend-bytes (up to 8 GiB).
    ja: アラームを解除します。再発する場合は --quota-backend-bytes を引き上げます(8 GiB まで)。
    command: etcdctl alarm disarm
risk:
  en: Defragmenting blocks a member, and needs disk space for a copy of its database.
  ja: デフラグ中はメンバーが応答せず、データベースのコピー分の空き容量が必要です。
lesson: quorum
sources:
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/faq.md
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/maintenance.md
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/server/etcdserver/api/etcdhttp/health.go
  - https://github.com/k3s-io/k3s/issues/4787
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/client/v3/snapshot/v3_snapshot.go
examples:
  - >-
    Error from server: etcdserver: mvcc: database space exceeded
  - >-
    memberID:13803658152347727308 alarm:NOSPACE
  - >-
    {"level":"warn","msg":"failed to apply request","took":"2.2µs","error":"etcdserver: no space"}
near_misses:
  - >-
    {"level":"info","msg":"enabled backend quota with default value","quota-size":"2.1 GB"}

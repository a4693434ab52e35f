title: 'error validating peerURLs …: member count is unequal'
operation: etcd
persistence: unknown
confidence: likely
patterns:
  - 'member count is unequal'
  - 'error validating peerURLs'
  - 'couldn''t find local name * in the initial cluster'
  - 'but missing from --initial-'
summary:
  en: >-
    An etcd member cannot join, likely because its --initial-cluster does not match the member list
    or its own name and peer URL.
  ja: etcd のメンバーが参加できません。--initial-cluster がメンバー一覧や自身の名前、ピア URL と一致していない可能性があります。
explanation:
  en: >-
    A joining member must already be registered with etcdctl member add, and its --initial-cluster
    must list exactly the registered peer URLs. A skipped registration, a stale member or two
    simultaneous joins make the lists differ.
  ja: 参加するメンバーは、事前に etcdctl member add で登録されている必要があり、--initial-cluster は登録済みのピア URL と完全に一致しなければなりません。登録漏れ、古いメンバーの残存、2 台の同時参加で不一致が起こります。
confirm:
  command: etcdctl member list -w table
  en: >-
    Compare PEER ADDRS with the new member's --initial-cluster. Run the command against a healthy
    member with etcd's client certificates.
  ja: etcd のクライアント証明書を指定して正常なメンバーに対して実行し、PEER ADDRS を新しいメンバーの --initial-cluster と比べます。
fix:
  en: >-
    Register the member, and start it with the settings that this prints. If it is already
    registered, make its --initial-cluster match etcdctl member list.
  ja: メンバーを登録し、表示された設定で起動します。登録済みの場合は、--initial-cluster を etcdctl member list の内容に合わせます。
  command: etcdctl member add NAME --peer-urls=PEER_URL --learner
then:
  - en: Promote it once it has caught up.
    ja: 同期が追いついたら昇格させます。
    command: etcdctl member promote MEMBER_ID
risk:
  en: >-
    Adding a voting member that does not start can cost the cluster its quorum. Add one member at a
    time.
  ja: 起動しないメンバーを投票メンバーとして追加すると、クォーラムを失うおそれがあります。1 台ずつ追加してください。
lesson: quorum
sources:
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/runtime-configuration.md
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/server/etcdserver/api/membership/cluster.go
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/server/config/config.go
examples:
  - >-
    discovery failed: error validating peerURLs {ClusterID:9d2b7e Members:[...]}: member count is
    unequal
  - >-
    couldn't find local name "etcd-3" in the initial cluster configuration
near_misses:
  - >-
    added member 8ff5541e7188af2f [https://10.0.0.12:2380] to cluster f11ac404be59e37a

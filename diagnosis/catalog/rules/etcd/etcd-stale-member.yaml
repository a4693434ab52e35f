title: 'error execution phase check-etcd: etcd cluster is not healthy'
operation: etcd
persistence: unknown
confidence: likely
patterns:
  - 'etcdserver: unhealthy cluster'
  - 're-configuration failed due to not enough started members'
  - 'etcd cluster is not healthy'
  - 'Peer URLs already exists'
  - 'too many learner members in cluster'
  - 'duplicate node name found, please use a unique name'
  - 'error execution phase*can only promote a learner member'
  - 'error execution phase*rpc not supported for learner'
  - 'join etcd cluster due to duplicate node names'
  - 'Failed to add etcd member*to etcd cluster'
  - 'Health check failed: etcdserver: rpc not supported for learner'
overrides:
  - etcd-peer-unreachable
summary:
  en: >-
    etcd cannot change its membership, likely because a failed, replaced or partly joined node is
    registered as a member.
  ja: etcd のメンバー構成を変更できません。停止した、置き換え済みの、または参加途中のノードがメンバーに登録されている可能性があります。
explanation:
  en: >-
    A node that is rebuilt or deleted without leaving etcd keeps its entry, which blocks new
    members. So does a learner that never catches up. The same errors occur briefly while a member
    joins, or if ports 2379 and 2380 are blocked.
  ja: etcd から脱退せずに再構築や削除をしたノードは登録が残り、新しいメンバーの追加を妨げます。同期が終わらない learner も同様です。メンバーの参加中や、ポート 2379 と 2380 が遮断されている場合にも同じエラーが出ます。
confirm:
  command: etcdctl member list -w table
  en: >-
    Look for a learner, an unstarted member or a member whose node no longer exists. Run the command
    against a healthy member with etcd's client certificates.
  ja: etcd のクライアント証明書を指定し、正常なメンバーに対して実行します。learner、unstarted のメンバー、ノードがもう存在しないメンバーを探します。
fix:
  en: >-
    If the member should be running, start it and open ports 2379 and 2380. Otherwise, save a
    snapshot.
  ja: 動作しているはずのメンバーであれば、起動してポート 2379 と 2380 を開放します。そうでなければ、スナップショットを保存します。
  command: date +backup-%s.db | xargs etcdctl snapshot save
then:
  - en: >-
      Remove the member whose node is gone or was rebuilt, and join the node again. etcdctl member
      list shows the ID.
    ja: ノードがなくなったか再構築されたメンバーを外し、ノードを参加させ直します。ID は etcdctl member list で確認します。
    risky: true
    command: etcdctl member remove MEMBER_ID
risk:
  en: Removing a healthy member by mistake can cost the cluster its quorum.
  ja: 正常なメンバーを誤って外すと、クォーラムを失うことがあります。
lesson: quorum
sources:
  - https://github.com/weaveworks/wksctl/issues/284
  - https://github.com/k3s-io/k3s/issues/10408
  - https://github.com/k3s-io/k3s/issues/2533
  - https://github.com/rancher/rke2/issues/5080
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/api/v3rpc/rpctypes/error.go
  - https://github.com/k3s-io/k3s/issues/7000
  - https://github.com/k3s-io/k3s/issues/2306
  - https://github.com/kubernetes/kubeadm/issues/2997
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/runtime-configuration.md
  - https://github.com/k3s-io/k3s/pull/4025
  - https://github.com/rancher/rancher/issues/45242
  - https://github.com/siderolabs/talos/issues/5794
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/client/v3/snapshot/v3_snapshot.go
examples:
  - >-
    error execution phase check-etcd: etcd cluster is not healthy: dial tcp 10.0.0.12:2379: connect:
    connection refused
  - >-
    starting kubernetes: preparing server: start managed database: joining etcd cluster: etcdserver:
    unhealthy cluster
  - >-
    etcd cluster join failed: duplicate node name found, please use a unique name for this node
  - >-
    ETCD join failed: etcdserver: too many learner members in cluster
  - >-
    Failed to reconcile etcd plane: Failed to add etcd member [etcd-node4] to etcd cluster
  - >-
    etcd Running Fail 13m24s ago Health check failed: etcdserver: rpc not supported for learner
near_misses:
  - >-
    [check-etcd] Checking that the etcd cluster is healthy
  - >-
    [etcd] Promoting a learner as a voting member: 8e9e05c52164694d
  - >-
    {"level":"warn","msg":"retrying of unary invoker failed","error":"etcdserver: can only promote a
    learner member which is in sync with leader"}

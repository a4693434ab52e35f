title: request cluster ID mismatch (got … want …)
simulated: true
operation: etcd
persistence: permanent
confidence: certain
patterns:
  - 'cluster ID mismatch'
  - 'member has been permanently removed from the cluster'
  - 'has already been bootstrapped'
  - 'member count is unequal'
summary:
  en: An etcd member disagrees with the cluster about its identity or its data.
  ja: etcd のメンバーとクラスターの間で、ID またはデータが食い違っています。
explanation:
  en: >-
    A member keeps its member ID and cluster ID in its data directory. If it is removed from the
    cluster, loses that directory, or starts from another cluster's data, its peers reject it.
    Changing the --initial-cluster flags does not help, because they are ignored once the directory
    has data.
  ja: メンバーは、メンバー ID とクラスター ID をデータディレクトリに保持します。クラスターから削除されたり、このディレクトリを失ったり、別のクラスターのデータで起動したりすると、ほかのメンバーに拒否されます。ディレクトリにデータがあると --initial-cluster 系のフラグは無視されるため、変更しても解消しません。
confirm:
  command: etcdctl member list
  en: Run this against each member, and determine which cluster has the correct data.
  ja: 各メンバーに対して実行し、どのクラスターのデータが正しいか判断します。
fix:
  en: >-
    Take a snapshot of each member. Then stop the member with the incorrect data, and move its data
    directory aside.
  ja: 各メンバーのスナップショットを取得します。次に、データが正しくないメンバーを停止し、そのデータディレクトリを退避します。
then:
  - en: >-
      Run etcdctl member remove and etcdctl member add against the correct cluster, and start the
      member with --initial-cluster-state=existing and all members in --initial-cluster.
    ja: 正しいクラスターに対して etcdctl member remove と etcdctl member add を実行し、--initial-cluster に全メンバーを指定し、--initial-cluster-state=existing でメンバーを起動します。
risk:
  en: >-
    This discards the data of one member. If you choose the wrong one, you lose data that you need.
  ja: メンバー 1 つのデータを破棄します。選択を誤ると、必要なデータが失われます。
lesson: quorum
sources:
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/faq.md
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/runtime-configuration.md
examples:
  - >-
    rafthttp: request cluster ID mismatch (got 6c1f4a want 9d2b7e)
near_misses:
  - >-
    https://10.8.0.11:2379 is healthy: successfully committed proposal: took = 9.1ms

title: Failed rebuilding replica with Address
operation: use-volume
persistence: unknown
confidence: generic
patterns:
  - 'Failed rebuilding replica with Address'
  - 'Failed rebuilding of replica'
  - 'Failed to rebuild replica'
  - 'failed to add replica address='
context:
  - 'longhorn'
  - 'replica with Address'
  - 'add replica address='
  - 'pvc-*-e-'
  - 'pvc-*-r-'
summary:
  en: >-
    Longhorn could not rebuild a replica, likely because the network between nodes is unstable or a
    disk is slow, full or failing.
  ja: Longhorn がレプリカを再構築できませんでした。ノード間のネットワークが不安定か、ディスクが遅い、満杯、または故障している可能性があります。
explanation:
  en: >-
    The volume stays degraded, and Longhorn retries, often on the same node. Large volumes on slow
    links or hard disks time out repeatedly. An instance-manager pod that is short of CPU or memory
    has the same effect.
  ja: ボリュームは degraded のままで、Longhorn は多くの場合同じノードで再試行します。低速な回線や HDD 上の大きなボリュームは、繰り返しタイムアウトします。instance-manager の Pod の CPU やメモリが不足した場合も同様です。
confirm:
  command: kubectl get replicas.longhorn.io -n longhorn-system
  en: >-
    Check which nodes the replicas fail on. If failures repeat on one node, check its dmesg output,
    disk space and instance-manager log.
  ja: 同じノードで失敗が続く場合は、その dmesg、ディスク容量、instance-manager のログを確認します。
fix:
  en: >-
    Fix packet loss or MTU mismatches between nodes, free disk space, and lower
    concurrent-replica-rebuild-per-node-limit to 1. If one node or disk keeps failing, disable
    scheduling on it so that the replica is rebuilt elsewhere.
  ja: ノード間のパケットロスや MTU の不一致を解消し、ディスク容量を確保して、concurrent-replica-rebuild-per-node-limit を 1 に下げます。特定のノードやディスクで失敗が続く場合は、そのスケジューリングを無効にして別の場所で再構築させます。
risk:
  en: >-
    Back up the volume before you make changes. Do not delete its healthy replicas, which may hold
    the only copy of the data.
  ja: 先にボリュームをバックアップし、正常なレプリカは残してください。唯一のコピーかもしれません。
sources:
  - https://github.com/longhorn/longhorn/issues/3150
  - https://github.com/longhorn/longhorn/issues/8745
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-handling-persistent-replica-failures-via-node-or-disk-isolation.md
examples:
  - >-
    Warning FailedRebuilding Failed rebuilding replica with Address 10.244.215.170:10000: failed to
    add replica address='tcp://10.244.215.170:10000' to controller 'data'
near_misses:
  - >-
    Start rebuilding replica with Address 10.244.215.170:10000
  - >-
    Failed to rebuild replica 2 of shard orders

title: instance-manager-… Cannot evict pod as it would violate the pod's disruption budget
operation: detach
persistence: unknown
confidence: likely
patterns:
  - 'error when evicting pod*"instance-manager-*Cannot evict pod as it would violate'
summary:
  en: >-
    Longhorn blocks the drain, likely because the node holds a volume's last healthy replica or
    still has a volume attached.
  ja: Longhorn がドレインを止めています。ノードにボリュームの最後の正常なレプリカがあるか、ボリュームがまだアタッチされている可能性があります。
explanation:
  en: >-
    A PodDisruptionBudget protects the instance-manager pod while the node holds a last healthy
    replica or an attached volume. The message is normal for a short time while workloads move.
    Single-replica volumes, even detached ones, and manual attachments block the drain indefinitely.
  ja: どちらも解消されるまで、PodDisruptionBudget が instance-manager の Pod を保護します。ワークロードの移動中に短時間表示されるのは正常です。レプリカが 1 つのボリューム(デタッチ済みを含む)や手動のアタッチは、ドレインを無期限に止めます。
confirm:
  command: kubectl get volumes.longhorn.io,replicas.longhorn.io -n longhorn-system
  en: Look for volumes that are attached to the node or have no healthy replica elsewhere.
  ja: そのノードにアタッチされているか、他に正常なレプリカがないボリュームを探します。
fix:
  en: Let Longhorn move last replicas off the node during a drain (Longhorn 1.5.4 or later).
  ja: ドレイン中に Longhorn が最後のレプリカをほかのノードへ移すようにします (Longhorn 1.5.4 以降)。
  yaml: |
    # values.yaml
    defaultSettings:
      nodeDrainPolicy: block-for-eviction-if-contains-last-replica
then:
  - en: >-
      Unmount and detach any volume that was attached manually. To reboot a single-node cluster,
      stop the workloads and use allow-if-replica-is-stopped until the node is back.
    ja: 手動でアタッチしたボリュームは、アンマウントしてデタッチします。単一ノードのクラスターを再起動する場合は、ワークロードを停止し、ノードが戻るまで allow-if-replica-is-stopped を使います。
    by_hand: [stop-workload, start-workload]
risk:
  en: Removing a node that holds a volume's last replica loses the data. Back up such volumes first.
  ja: ボリュームの最後のレプリカがあるノードを削除すると、データが失われます。該当するボリュームは先にバックアップしてください。
sources:
  - https://github.com/longhorn/longhorn/issues/2639
  - https://github.com/longhorn/longhorn/issues/1286
  - https://github.com/longhorn/longhorn/issues/10833
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/docs/1.12.0/references/settings.md
examples:
  - >-
    error when evicting pods/"instance-manager-r-2036" -n "longhorn-system" (will retry after 5s):
    Cannot evict pod as it would violate the pod's disruption budget.
near_misses:
  - >-
    error when evicting pods/"web-0" -n "default" (will retry after 5s): Cannot evict pod as it
    would violate the pod's disruption budget.

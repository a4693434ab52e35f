title: FailedScheduling … node(s) did not have enough free storage
simulated: true
operation: schedule
persistence: unknown
confidence: certain
patterns:
  - 'did not have enough free storage'
  - 'had no available disk'
  - 'Insufficient ephemeral-storage'
  - 'node.kubernetes.io/disk-pressure'
  - 'FailedScheduling'
summary:
  en: No node has the storage that the pod needs.
  ja: Pod が必要とするストレージを持つノードがありません。
explanation:
  en: >-
    Some CSI drivers publish their free space as CSIStorageCapacity objects. The scheduler skips a
    node where a new volume would not fit, or for which the driver has published nothing.
    Insufficient ephemeral-storage and the disk-pressure taint refer to the node's own disk instead.
  ja: 一部の CSI ドライバーは、空き容量を CSIStorageCapacity オブジェクトとして公開します。スケジューラーは、新しいボリュームが収まらないノードや、ドライバーが容量を公開していないノードを選びません。Insufficient ephemeral-storage と disk-pressure の taint は、ノード自体のディスクについてのものです。
confirm:
  command: kubectl describe csistoragecapacities -A
  en: Compare the capacity for the PVC's StorageClass with the PVC's request.
  ja: PVC の StorageClass の容量を、PVC の要求量と比べます。
fix:
  en: Add capacity to the storage pool, or add a node that has enough.
  ja: ストレージプールに容量を追加するか、十分な容量のあるノードを追加します。
then:
  - en: >-
      If that does not help, paste the FailedScheduling event into the diagnosis (tsunagu why),
      which looks for the specific cause and its fix.
    ja: 解消しない場合は、FailedScheduling イベントを診断 (tsunagu why) に貼り付けて、具体的な原因と対処を調べます。
sources:
  - https://kubernetes.io/docs/concepts/storage/storage-capacity/
examples:
  - >-
    Warning FailedScheduling 0/3 nodes are available: 3 node(s) did not have enough free storage.
near_misses:
  - >-
    0/3 nodes are available: 3 Insufficient cpu.

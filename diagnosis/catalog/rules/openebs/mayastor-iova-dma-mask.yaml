title: couldn't allocate memory due to IOVA exceeding limits of current DMA mask
operation: start-driver
persistence: permanent
confidence: likely
patterns:
  - 'IOVA exceeding limits of current DMA mask'
  - 'Please try initializing EAL with --iova-mode=pa'
context:
  - 'mayastor'
  - 'io-engine'
  - 'io_engine'
  - 'openebs'
  - 'Failed to init EAL'
summary:
  en: >-
    Mayastor's io-engine cannot allocate memory, likely because the node's IOMMU limits DMA
    addresses.
  ja: Mayastor の io-engine がメモリを確保できません。ノードの IOMMU が DMA アドレスを制限している可能性があります。
explanation:
  en: >-
    With an IOMMU, the engine uses virtual addresses for DMA. These can exceed the range that the
    hardware supports, and the pod crashes with "Failed to init EAL".
  ja: IOMMU が有効な場合、エンジンは DMA に仮想アドレスを使います。これがハードウェアの対応範囲を超えると、Pod は「Failed to init EAL」で異常終了します。
confirm:
  command: ls /sys/class/iommu
  en: On the node, check whether an IOMMU is enabled. Any output means that it is.
  ja: ノードで実行します。何か表示されれば、IOMMU が有効です。
fix:
  en: >-
    Set Mayastor's Helm value io_engine.envcontext to iova-mode=pa, or add
    --env-context=--iova-mode=pa to the io-engine container's arguments.
  ja: Mayastor の Helm の値 io_engine.envcontext を iova-mode=pa にするか、io-engine コンテナの引数に --env-context=--iova-mode=pa を追加します。
risk:
  en: >-
    Changing the io-engine's arguments requires restarting its pods, which takes their volume
    replicas offline. Restart one pod at a time.
  ja: io-engine の引数の変更には Pod の再起動が必要で、その間ボリュームのレプリカはオフラインになります。1 つずつ再起動してください。
sources:
  - https://github.com/openebs/website/blob/2eda012ce1a092a4afbe064635d980231b2ee025/docs/main/troubleshooting/troubleshooting-replicated-storage.md
  - https://github.com/openebs/mayastor/issues/1571
  - https://github.com/openebs/mayastor/issues/1133
examples:
  - >-
    mayastor-io-engine EAL: alloc_pages_on_heap(): couldn't allocate memory due to IOVA exceeding
    limits of current DMA mask
near_misses:
  - >-
    mayastor EAL: No available hugepages reported in hugepages-1048576kB

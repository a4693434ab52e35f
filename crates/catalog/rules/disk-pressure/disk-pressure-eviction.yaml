operation: use-volume
persistence: unknown
confidence: certain
patterns:
  - 'low on resource: ephemeral-storage'
  - 'low on resource: [DiskPressure]'
  - 'low on resource: nodefs'
  - 'low on resource: imagefs'
  - 'must evict pod(s) to reclaim*ephemeral-storage'
  - 'low on resource: inodes'
  - 'must evict pod(s) to reclaim*inodes'
  - 'attempting to reclaim*ephemeral-storage'
  - 'Attempting to reclaim nodefs'
overrides:
  - disk-pressure-taint
  - disk-pressure-node-disk-full
summary:
  en: >-
    The kubelet is freeing space or evicting pods because the node's disk is running out of space or
    inodes.
  ja: ノードのディスクの空き容量か inode が不足しているため、kubelet が容量の回収や Pod の退避を行っています。
explanation:
  en: >-
    Images, logs, emptyDir volumes, writable layers and hostPath or local-path volumes share the
    node's disk. The size of hostPath and local-path volumes is not enforced. By default, eviction
    starts below 10% free space (15% on the image filesystem) or 5% free inodes. The evicted pod is
    not necessarily the one that filled the disk.
  ja: イメージ、ログ、emptyDir ボリューム、書き込み可能レイヤー、サイズが制限されない hostPath や local-path のボリュームは、ノードのディスクを共有します。デフォルトでは、空き容量が 10%(イメージ用のファイルシステムでは 15%)、または空き inode が 5% を下回ると退避が始まります。退避された Pod がディスクを埋めたとは限りません。
confirm:
  command: kubectl get --raw /api/v1/nodes/NODE_NAME/proxy/stats/summary
  en: >-
    Check availableBytes and inodesFree in node.fs, and find the pods with the largest usedBytes or
    inodesUsed under ephemeral-storage.
  ja: node.fs の availableBytes と inodesFree を確認し、ephemeral-storage の usedBytes や inodesUsed が大きい Pod を探します。
fix:
  en: >-
    Move large data to a PVC on a separate disk, reduce log output and retention, free unused
    images, or give the nodes larger disks. Set ephemeral-storage requests and limits so that the
    scheduler accounts for disk use and one pod cannot fill the node.
  ja: 大きなデータを別のディスク上の PVC に移すか、ログの出力と保持期間を減らすか、未使用のイメージを解放するか、ノードのディスクを大きくする。ephemeral-storage の要求と制限を設定し、スケジューラーがディスク使用量を考慮できるようにして、1 つの Pod がノードを埋めるのを防ぐ。
risk:
  en: >-
    If you set an ephemeral-storage limit, a pod that exceeds it is evicted and loses its emptyDir
    data. If you enlarge the nodes' disks, your costs may increase.
  ja: ディスクを大きくすると費用が増えます。新しい制限を超えた Pod は退避され、emptyDir のデータを失います。
sources:
  - https://github.com/kubernetes/website/blob/000467288703108f29268f8221eb193b705d9547/content/en/docs/concepts/scheduling-eviction/node-pressure-eviction.md
  - https://github.com/kubernetes/kubernetes/issues/91600
  - https://github.com/kubernetes/kubernetes/blob/00fe2cfe6cfa2513f8165b696a2570cbbd2498cf/pkg/kubelet/eviction/helpers.go
  - https://github.com/kubernetes/kubernetes/issues/127548
  - https://github.com/k3s-io/k3s/issues/888
  - https://github.com/kubernetes/kubernetes/issues/45558
examples:
  - >-
    The node was low on resource: ephemeral-storage. Container app was using 92Ki, which exceeds its
    request of 0.
  - >-
    The node was low on resource: inodes.
  - >-
    eviction manager: attempting to reclaim ephemeral-storage
  - >-
    Warning EvictionThresholdMet Attempting to reclaim nodefs
near_misses:
  - >-
    The node was low on resource: memory. Container app was using 920Mi, which exceeds its request
    of 0.
  - >-
    The node was low on resource: pids.
  - >-
    "Eviction manager: attempting to reclaim" resourceName="memory"

operation: attach
persistence: unknown
confidence: certain
fault: volume-limit
patterns:
  - 'disks count should be less than or equal to'
summary:
  en: >-
    The Compute Engine disk cannot be attached because the VM has reached the disk limit of its
    machine type.
  ja: VM がマシンタイプのディスク数の上限に達したため、Compute Engine のディスクをアタッチできません。
explanation:
  en: >-
    Hyperdisk limits are low on small machine types and include the boot disk. Older driver versions
    report too high a limit, so the scheduler places more volumes on the node than fit.
  ja: Hyperdisk の上限は小さいマシンタイプほど低く、ブートディスクも含みます。古いドライバーは実際より大きい上限を報告するため、スケジューラーが上限を超えるボリュームをノードに割り当てます。
confirm:
  command: kubectl get csinode NODE_NAME -o yaml
  en: >-
    Compare allocatable.count for pd.csi.storage.gke.io with the limit in the message, minus one for
    the boot disk.
  ja: pd.csi.storage.gke.io の allocatable.count を、メッセージの上限からブートディスクの 1 を引いた数と比べます。
fix:
  en: >-
    Move this pod, or another pod that uses a disk, to a node with fewer disks, or use a larger
    machine type. Upgrade GKE or the driver so that it reports the correct limit.
  ja: この Pod か、ディスクを使う別の Pod をディスクの少ないノードに移動するか、より大きいマシンタイプを使う。正しい上限が報告されるよう、GKE またはドライバーをアップグレードします。
risk:
  en: >-
    A larger machine type costs more. If you move a running pod to make room, it restarts.
  ja: マシンタイプを大きくすると料金が増えます。空きを作るために実行中の Pod を移動すると、その Pod は再起動します。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/issues/1819
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = InvalidArgument desc =
    Failed to Attach: operation operation-1 failed (UNSUPPORTED_OPERATION): Maximum
    hyperdisk-balanced disks count should be less than or equal to [16], Requested : [17]
near_misses:
  - >-
    Disk size cannot be smaller than 4 GB for disk type hyperdisk-balanced.

title: node(s) exceed max volume count
simulated: true
operation: schedule
persistence: permanent
confidence: certain
patterns:
  - 'exceed max volume count'
  - 'reached its volume attachment limit'
  - 'FailedScheduling'
summary:
  en: Every node that could run the pod has reached its volume attachment limit.
  ja: Pod を実行できるすべてのノードが、ボリュームのアタッチ数の上限に達しています。
explanation:
  en: >-
    Each CSI driver reports how many volumes a node can attach, which usually depends on the
    instance type. The scheduler skips a node that has reached this number, even if it has free CPU
    and memory.
  ja: 各 CSI ドライバーは、ノードにアタッチできるボリュームの数を報告します。この数は通常、インスタンスタイプで決まります。上限に達したノードは、CPU やメモリに空きがあってもスケジューラーに選ばれません。
confirm:
  command: kubectl describe csinode NODE_NAME
  en: Compare the driver's Count with the number of the node's VolumeAttachments.
  ja: ドライバーの Count を、そのノードの VolumeAttachment の数と比べます。
fix:
  en: >-
    Add a node in the volume's zone, or use an instance type that can attach more volumes.
    Alternatively, move another pod that has a volume to a node that is below its limit.
  ja: ボリュームのゾーンにノードを追加するか、より多くのボリュームをアタッチできるインスタンスタイプを使います。ボリュームを持つ別の Pod を、上限に達していないノードに移す方法もあります。
sources:
  - https://kubernetes.io/docs/concepts/storage/storage-limits/
examples:
  - >-
    0/5 nodes are available: 2 node(s) exceed max volume count, 3 node(s) had untolerated taint
    {node-role.kubernetes.io/control-plane: }.
near_misses:
  - >-
    0/3 nodes are available: 3 Insufficient cpu.

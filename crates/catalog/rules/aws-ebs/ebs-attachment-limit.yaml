operation: attach
persistence: unknown
confidence: certain
fault: volume-limit
patterns:
  - 'AttachmentLimitExceeded'
  - 'Attachment limit exceeded for volume "vol-'
unless:
  - 'AttachNetworkInterface'
  - 'attach ENI'
  - 'Interface count'
  - 'network interface'
summary:
  en: The EBS volume cannot be attached because the EC2 instance has no free attachment slot.
  ja: EC2 インスタンスのアタッチ枠に空きがないため、EBS ボリュームをアタッチできません。
explanation:
  en: >-
    On many instance types, EBS volumes share slots with network interfaces and instance store
    disks. The driver reports its limit at startup, so interfaces that the VPC CNI adds later make
    the scheduler overestimate the free slots.
  ja: 多くのインスタンスタイプでは、EBS ボリュームはネットワークインターフェイスやインスタンスストアと枠を共有します。ドライバーは起動時に上限を報告するため、後から VPC CNI がインターフェイスを追加すると、スケジューラーは空きを多く見積もります。
confirm:
  command: kubectl get csinode NODE_NAME -o yaml
  en: >-
    Compare allocatable.count with the instance type's limit minus its network interfaces and other
    volumes.
  ja: allocatable.count を、インスタンスタイプの上限からネットワークインターフェイスと他のボリュームを引いた数と比較します。
fix:
  en: >-
    Cordon the node, restart the waiting pod so that it moves to another node in the same zone, then
    uncordon the node. To prevent this error, set node.reservedVolumeAttachments or
    node.volumeAttachLimit in the driver's Helm values, or use instance types with a dedicated EBS
    limit. With the MutableCSINodeAllocatableCount feature gate, driver 1.46 or later updates the
    limit automatically.
  ja: ノードを cordon し、待機中の Pod を再起動して同じゾーンの別のノードに移す。その後、ノードを uncordon します。予防するには、ドライバーの Helm の値 node.reservedVolumeAttachments か node.volumeAttachLimit を設定するか、EBS 専用の上限を持つインスタンスタイプを使います。MutableCSINodeAllocatableCount フィーチャーゲートが有効なら、ドライバー 1.46 以降は上限を自動更新します。
risk:
  en: >-
    Cordoning a node stops new pods from being scheduled on it. If you delete a pod that has no
    controller, it is not recreated.
  ja: cordon したノードには新しい Pod がスケジュールされません。コントローラーのない Pod は再作成されません。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/docs/faq.md
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/cloud/cloud.go
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/driver/controller.go
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = ResourceExhausted desc =
    Attachment limit exceeded for volume "vol-0abc" on node "i-0def"
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Could not
    attach volume "vol-0abc" to node "i-0def": api error AttachmentLimitExceeded
near_misses:
  - >-
    failed to attach ENI: AttachmentLimitExceeded: Interface count 4 exceeds the limit
  - >-
    failed to attach disk to server 42: attachment limit exceeded

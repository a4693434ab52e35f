title: 'InvalidVolume.ZoneMismatch: … is not in the same availability zone as instance'
operation: attach
persistence: permanent
confidence: certain
fault: wrong-topology
patterns:
  - 'InvalidVolume.ZoneMismatch'
  - 'not in the same availability zone as instance'
summary:
  en: >-
    The EBS volume cannot be attached because it is in a different Availability Zone from the node.
  ja: EBS ボリュームがノードと異なるアベイラビリティゾーンにあるため、アタッチできません。
explanation:
  en: >-
    The scheduler knows a volume's zone only from the PV's node affinity. That is missing from many
    hand-written PVs, from inline volumes, and from PVs provisioned without the csi-provisioner's
    Topology feature.
  ja: スケジューラーは PV のノードアフィニティからボリュームのゾーンを判断します。手書きの PV、インラインボリューム、csi-provisioner の Topology 機能なしで作成された PV には、この情報がないことがあります。
confirm:
  command: aws ec2 describe-volumes --volume-ids VOLUME_ID
  en: >-
    Compare the volume's AvailabilityZone with the node's topology.kubernetes.io/zone label. Use the
    volume ID in the message (VOLUME_ID).
  ja: メッセージの vol- で始まる ID を指定し、AvailabilityZone をノードの topology.kubernetes.io/zone ラベルと比較します。
fix:
  en: >-
    Run the pod in the volume's zone, adding a node there if necessary. To prevent this, give static
    PVs a nodeAffinity, and use WaitForFirstConsumer for new volumes.
  ja: ボリュームのゾーンで Pod を動かします。必要であれば、そのゾーンにノードを追加します。再発を防ぐには、静的な PV に nodeAffinity を設定し、新しいボリュームには WaitForFirstConsumer を使います。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      nodeSelector:
        topology.kubernetes.io/zone: VOLUME_ZONE
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/52
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/760
  - https://github.com/kubernetes/kops/issues/199
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Could not
    attach volume "vol-0abc" to node "i-0def": InvalidVolume.ZoneMismatch: The volume 'vol-0abc' is
    not in the same availability zone as instance 'i-0def'
near_misses:
  - >-
    1 node(s) had volume node affinity conflict

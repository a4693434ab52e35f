title: expected device to be attached but was attaching
operation: attach
persistence: unknown
confidence: likely
patterns:
  - 'expected device to be attached but was attaching'
  - 'vol-*stuck in attaching state for longer than'
  - 'attachment stuck in attaching state, detaching'
  - 'Volume stuck in attaching state - node'
  - 'Timeout waiting for volume state: actual=attaching'
  - 'Attachment point /dev/*is already in use'
summary:
  en: >-
    The EBS volume is still attaching, likely because the operation is slow, the instance has no
    free slot, or the device name is in use.
  ja: EBS のアタッチが完了していません。時間がかかっているか、インスタンスのアタッチ枠やデバイス名が使用中の可能性があります。
explanation:
  en: >-
    If the attachment is slow, or another attachment took its device name, a retry succeeds. If the
    error lasts for minutes, network interfaces and volumes have probably used all attachment slots,
    or the device name was not released after an earlier force detach. Current drivers retry stuck
    attachments, and the Helm value node.reservedVolumeAttachments leaves slots for network
    interfaces.
  ja: アタッチが遅いだけの場合や、別のアタッチとデバイス名が重なった場合は、再試行で成功します。数分続く場合は、ネットワークインターフェイスとボリュームで枠を使い切ったか、以前の強制デタッチの後にデバイス名が解放されていないと考えられます。現在のドライバーは止まったアタッチを再試行します。Helm の値 node.reservedVolumeAttachments で、ネットワークインターフェース用のスロットを確保できます。
confirm:
  command: aws ec2 describe-volumes --volume-ids VOLUME_ID
  en: >-
    Check the volume's attachment state. If it is not attached after several minutes, the operation
    is stuck. Use the volume ID in the message (VOLUME_ID).
  ja: メッセージの vol- で始まる ID を指定します。数分たっても attached にならなければ、処理が止まっています。
fix:
  en: Wait a few minutes. If the error persists, cordon the node.
  ja: 数分待ちます。エラーが続く場合は、ノードを cordon します。
  command: kubectl cordon NODE_NAME
then:
  - en: Delete the pod so that it moves to another node in the same zone.
    ja: Pod を削除して、同じゾーンの別のノードに移動させます。
    risky: true
    action: delete-pod
  - en: Once it is running, uncordon the node.
    ja: Pod が起動したら、ノードを uncordon します。
    command: kubectl uncordon NODE_NAME
risk:
  en: If you delete a pod that has no controller, it is not recreated.
  ja: コントローラーのない Pod は、削除しても再作成されません。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1801
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1844
  - https://github.com/kubernetes/kubernetes/issues/31891
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/docs/faq.md
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/cloud/cloud.go
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/cloud/cloud_test.go
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Could not
    attach volume "vol-0abc" to node "i-0def": attachment of disk "vol-0abc" failed, expected device
    to be attached but was attaching
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Could not
    attach volume "vol-0abc" to node "i-0def": InvalidParameterValue: Invalid value '/dev/xvdaa' for
    unixDevice. Attachment point /dev/xvdaa is already in use
near_misses:
  - >-
    Waiting for volume "vol-0abc" state: actual=attaching, desired=attached

title: 'InvalidVolume.NotFound: The volume ''…'' does not exist'
operation: attach
persistence: permanent
confidence: likely
patterns:
  - 'InvalidVolume.NotFound'
  - 'code = NotFound desc = Volume "vol-*" not found'
  - 'for parameter volumes is invalid. Expected: ''vol-'
unless:
  - 'failed to provision'
  - 'Could not create volume'
  - 'DeleteVolume'
  - 'creating snapshot'
summary:
  en: >-
    The EBS volume that the PV refers to cannot be found, likely because it was deleted outside
    Kubernetes or its ID is wrong.
  ja: PV が参照する EBS ボリュームが見つかりません。Kubernetes の外部で削除されたか、ID が誤っている可能性があります。
explanation:
  en: >-
    The PV keeps the volume ID even after a person or a cleanup job deletes the volume. A mistyped
    ID, or a volume in another region or account, gives the same error.
  ja: 手作業やクリーンアップ処理でボリュームが削除されても、PV にはボリューム ID が残ります。ID の誤りや、別のリージョンやアカウントのボリュームでも同じエラーになります。
confirm:
  command: aws ec2 describe-volumes --volume-ids VOLUME_ID
  en: >-
    Check whether the volume exists in the cluster's account and region. CloudTrail shows any
    DeleteVolume call. Use the volume ID in the message (VOLUME_ID).
  ja: クラスターと同じアカウントとリージョンで、メッセージの vol- で始まる ID を指定します。DeleteVolume の呼び出しは CloudTrail で確認できます。
fix:
  en: If the volume was deleted, restore its latest snapshot in a zone that has nodes.
  ja: ボリュームが削除されていた場合は、ノードがあるゾーンに最新のスナップショットを復元します。
  command: aws ec2 create-volume --snapshot-id SNAPSHOT_ID --availability-zone ZONE --volume-type gp3 --tag-specifications 'ResourceType=volume,Tags=[{Key=ebs.csi.aws.com/cluster,Value=true}]'
then:
  - en: >-
      A PV's volumeHandle cannot be changed, so create a new PV and PVC with the right volume ID and
      a nodeAffinity for its zone.
    ja: PV の volumeHandle は変更できないため、正しいボリューム ID とそのゾーンの nodeAffinity を指定して、新しい PV と PVC を作成します。
risk:
  en: >-
    A snapshot lacks later writes. Set the old PV to Retain before deleting it, in case its volume
    still exists.
  ja: スナップショットには、作成後の書き込みは含まれません。ボリュームが残っている場合に備えて、古い PV は Retain にしてから削除してください。
lesson: reclaim
sources:
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/cloud/cloud.go
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/driver/controller.go
  - https://github.com/rancher/rancher/issues/22614
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Could not
    attach volume "vol-0abc" to node "i-0def": InvalidVolume.NotFound: The volume 'vol-0abc' does
    not exist.
  - >-
    AttachVolume.Attach failed for volume "pv1" : InvalidParameterValue: Value (v1) for parameter
    volumes is invalid. Expected: 'vol-...'. status code: 400
near_misses:
  - >-
    Could not create volume "pvc-1f0c": failed to get an available volume in EC2:
    InvalidVolume.NotFound

operation: attach
persistence: unknown
confidence: certain
fault: in-use-elsewhere
patterns:
  - 'VolumeInUse:'
  - 'api error VolumeInUse'
  - 'attach*VolumeInUse'
  - 'vol-*is already attached to an instance'
context:
  - 'vol-'
  - 'EBS volume'
  - 'ebs.csi.'
  - 'aws-ebs'
  - 'EC2:'
unless:
  - 'DeleteVolume'
  - 'delete volume'
  - 'deleting EBS volume'
summary:
  en: The EBS volume cannot be attached because it is still attached to an EC2 instance.
  ja: EBS ボリュームがまだ EC2 インスタンスにアタッチされているため、アタッチできません。
explanation:
  en: >-
    After a pod moves, this clears when the old node unmounts and detaches the volume. It persists
    if the old node is unresponsive, if another PV or cluster uses the same volume, or if the volume
    was attached manually.
  ja: Pod の移動後であれば、元のノードがアンマウントとデタッチを終えると解消します。元のノードが応答しない場合、別の PV やクラスターが同じボリュームを使っている場合、手動でアタッチされた場合は続きます。
confirm:
  command: aws ec2 describe-volumes --volume-ids VOLUME_ID
  en: >-
    Check Attachments to see which instance the volume is attached to. Replace VOLUME_ID with the
    volume ID in the message.
  ja: メッセージの vol- で始まる ID を指定します。Attachments にアタッチ先のインスタンスが表示されます。
fix:
  en: >-
    Wait a few minutes for the detach. If the volume stays attached, stop the process that uses it
    on that instance. Detach it in EC2 only after it is unmounted or the instance has stopped.
  ja: デタッチされるまで数分待つ。アタッチされたままなら、そのインスタンスでボリュームを使っているプロセスを停止します。EC2 でデタッチするのは、アンマウント後かインスタンスの停止後だけにしてください。
risk:
  en: >-
    Detaching a mounted volume can corrupt it, so take a snapshot first. If you stop the instance to
    release the volume, its pods stop and its instance store is erased.
  ja: マウント中のボリュームをデタッチすると破損することがあるため、先にスナップショットを取得してください。インスタンスを停止すると Pod が止まり、インスタンスストアのデータも消えます。
lesson: node-failure
sources:
  - https://github.com/kubernetes/kubernetes/issues/45726
  - https://github.com/kubernetes/kubernetes/issues/47959
  - https://github.com/kubernetes/kubernetes/issues/15073
examples:
  - >-
    Error attaching EBS volume "vol-0abc" to instance "i-0def": VolumeInUse: vol-0abc is already
    attached to an instance
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Could not
    attach volume "vol-0abc" to node "i-0def": VolumeInUse
near_misses:
  - >-
    Volume has not yet been added to the list of VolumesInUse in the node's volume status
  - >-
    failed to attach disk 42: VolumeInUse: the disk is busy

title: You've reached the maximum modification rate per volume limit
operation: expand
persistence: delayed
confidence: certain
patterns:
  - 'VolumeModificationRateExceeded'
  - 'maximum modification rate per volume limit'
  - 'cannot be modified in modification state'
  - 'in OPTIMIZING state, cannot currently modify'
summary:
  en: The EBS volume cannot be modified yet because it was modified recently or is still optimizing.
  ja: EBS ボリュームは最近変更されたか最適化中のため、まだ変更できません。
explanation:
  en: >-
    EBS limits how often a volume's size, type or performance can change, and the previous change
    must finish first.
  ja: EBS ではサイズ、タイプ、性能を変更できる頻度に制限があり、前回の変更が完了している必要もあります。
confirm:
  command: aws ec2 describe-volumes-modifications --volume-ids VOLUME_ID
  en: >-
    Check StartTime and ModificationState, which describe the volume's last modification. Use the
    volume ID in the message (VOLUME_ID).
  ja: メッセージの vol- で始まる ID を指定します。StartTime と ModificationState が前回の変更を示します。
fix:
  en: >-
    Wait until the previous modification has finished and any period in the message has passed. The
    request is retried automatically. Next time, request enough space in one step.
  ja: 前回の変更が完了し、メッセージにある待ち時間が過ぎるまで待ちます。リクエストは自動的に再試行されます。次回は、十分な容量を一度に要求してください。
sources:
  - https://github.com/kubernetes/kubernetes/issues/131397
  - https://github.com/kubernetes/kubernetes/issues/69434
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/docs/modify-volume.md
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/cloud/cloud.go
examples:
  - >-
    Could not resize volume "vol-0abc": api error VolumeModificationRateExceeded: You've reached the
    maximum modification rate per volume limit. Wait at least 6 hours between modifications per EBS
    volume.
near_misses:
  - >-
    External resizer is resizing volume pvc-1f0c

title: 'IncorrectState: vol-… is not ''available'''
operation: attach
persistence: unknown
confidence: likely
patterns:
  - 'IncorrectState: vol-*is not ''available'''
  - 'since volume is in "creating" state'
summary:
  en: The EBS volume cannot be attached yet, likely because it is still being created.
  ja: EBS ボリュームをまだアタッチできません。作成中である可能性があります。
explanation:
  en: >-
    EC2 attaches only volumes in the available state. A new volume reaches it within moments, and a
    retry succeeds. A volume in the error or deleting state does not recover.
  ja: EC2 がアタッチできるのは available 状態のボリュームだけです。新しいボリュームはまもなくこの状態になり、再試行で成功します。error や deleting 状態のボリュームは回復しません。
confirm:
  command: aws ec2 describe-volumes --volume-ids VOLUME_ID
  en: Check the volume's State. Use the volume ID in the message (VOLUME_ID).
  ja: メッセージの vol- で始まる ID を指定し、State を確認します。
fix:
  en: >-
    If the volume is in the creating state, Kubernetes attaches it automatically once it is
    available. If it is in the error or deleting state, restore a snapshot or backup to a new PVC.
  ja: ボリュームが creating の状態なら、available になり次第、自動的にアタッチされます。error または deleting の状態なら、スナップショットやバックアップを新しい PVC に復元します。
risk:
  en: >-
    Restoring a snapshot or backup loses any data written after it was taken. Keep the old PV and
    PVC until you have verified the restored data.
  ja: スナップショットやバックアップから復元すると、取得後の書き込みは失われます。データを確認するまで、元の PV と PVC を残してください。
lesson: volumes
sources:
  - https://github.com/kubernetes/kubernetes/issues/49926
  - https://github.com/kubernetes/kops/issues/3235
  - https://github.com/kelseyhightower/consul-on-kubernetes/issues/37
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : Error attaching EBS volume "vol-0abc" to
    instance "i-0def": "IncorrectState: vol-0abc is not 'available'.
  - >-
    Error attaching EBS volume "vol-0abc" to instance "i-0abc" since volume is in "creating" state
near_misses:
  - >-
    IncorrectInstanceState: The instance 'i-0def' is not in the 'stopped' state.

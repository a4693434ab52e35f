title: FailedAttachVolume…AttachVolume.Attach failed for volume
simulated: true
operation: attach
persistence: unknown
confidence: certain
patterns:
  - 'FailedAttachVolume'
  - 'AttachVolume.Attach failed for volume'
  - 'timed out waiting for external-attacher'
  - 'attachdetachment timeout for volume'
  - 'ContainerCreating'
summary:
  en: The storage driver could not attach the volume to the pod's node.
  ja: ストレージドライバーが、ボリュームを Pod のノードにアタッチできませんでした。
explanation:
  en: >-
    The real error is at the end of the event, and in status.attachError of the VolumeAttachment.
    Common ones are a disk that is attached to another machine, missing cloud permissions and a disk
    that no longer exists. Kubernetes keeps retrying, and the pod stays in ContainerCreating.
  ja: 本当のエラーはイベントの末尾と、VolumeAttachment の status.attachError にあります。よくあるのは、ディスクが別のマシンにアタッチされている、クラウドの権限が足りない、ディスクがもう存在しない、などです。Kubernetes は再試行を続け、その間 Pod は ContainerCreating のままです。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: Read every FailedAttachVolume event to its end.
  ja: すべての FailedAttachVolume イベントを末尾まで読みます。
fix:
  en: >-
    Paste the output of kubectl describe pod into the diagnosis (tsunagu why), which looks for the
    specific cause and its fix.
  ja: kubectl describe pod の出力を診断 (tsunagu why) に貼り付けて、具体的な原因と対処を調べます。
then:
  - en: If the event shows only a timeout, paste the log of the driver's controller pod too.
    ja: イベントにタイムアウトしか表示されない場合は、ドライバーのコントローラー Pod のログも貼り付けます。
lesson: volumes
sources:
  - https://github.com/container-storage-interface/spec/blob/master/spec.md#volume-lifecycle
examples:
  - >-
    Warning FailedAttachVolume AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code =
    Aborted desc = volume pvc-1f0c is not ready for workloads
near_misses:
  - >-
    AttachVolume.Attach succeeded for volume "pvc-1f0c"

title: Volume not attached according to node status for volume
operation: attach
persistence: unknown
confidence: generic
patterns:
  - 'Volume not attached*according to node status'
  - 'Volume is not yet attached according to node'
summary:
  en: >-
    The kubelet is waiting for the volume to attach, likely because the CSI driver's controller is
    missing, failing or still attaching it.
  ja: kubelet がアタッチを待っています。CSI ドライバーのコントローラーが存在しないか、失敗しているか、まだ処理中の可能性があります。
explanation:
  en: >-
    Healthy nodes log this message briefly while a volume attaches. If it persists, the driver is
    not installed, its csi-attacher is down, or another node still holds the volume. If a driver
    does not need to attach volumes but its CSIDriver object is missing, the kubelet waits
    indefinitely.
  ja: 正常なノードでも、アタッチが完了するまでの短い間は記録されます。続く場合は、ドライバーが未インストールか、csi-attacher が停止しているか、別のノードがボリュームを保持しています。アタッチが不要なドライバーでも、CSIDriver オブジェクトがないと待ち続けます。
confirm:
  command: kubectl describe volumeattachment
  en: >-
    Find the PV's VolumeAttachment, and check its Attached and Attach Error fields. If Attached is
    false and there is no error, the driver's csi-attacher is probably not running.
  ja: PV の VolumeAttachment を探し、Attached と Attach Error を確認します。Attached が false でエラーがなければ、ドライバーの csi-attacher がおそらく動いていません。
fix:
  en: >-
    Install the driver or restore its controller pod, then fix any attach error. If the driver does
    not need to attach volumes, apply its CSIDriver object with attachRequired: false. If the
    VolumeAttachment is missing or already attached, check the kube-controller-manager logs.
  ja: >-
    ドライバーをインストールするかコントローラーの Pod を復旧し、アタッチのエラーを解消します。アタッチが不要なドライバーでは、attachRequired: false の CSIDriver オブジェクトを適用します。VolumeAttachment がないか、アタッチ済みの場合は、kube-controller-manager のログを確認します。
risk:
  en: >-
    If you set attachRequired: false in a CSIDriver object, Kubernetes stops attaching all of that
    driver's volumes. Do so only if the driver's own manifest has this setting.
  ja: >-
    CSIDriver オブジェクトでアタッチを無効にする(attachRequired: false)と、そのドライバーのボリュームは一切アタッチされなくなります。ドライバー自身のマニフェストがそうなっている場合だけ設定してください。
lesson: volumes
sources:
  - https://github.com/openshift/microshift/blob/8e16b12fda5b1dccc41a6de48b3e356cc7d5048b/deps/github.com/openshift/kubernetes/pkg/volume/util/operationexecutor/operation_generator.go
  - https://github.com/kubernetes/kubernetes/issues/50721
  - https://github.com/kubernetes/kubernetes/issues/87374
  - https://github.com/longhorn/longhorn/issues/1746
examples:
  - >-
    Error: "Volume not attached according to node status for volume \"data\" (UniqueName:
    \"kubernetes.io/csi/csi.example.com^vol-1\") pod \"db-0\""
near_misses:
  - >-
    operationExecutor.VerifyControllerAttachedVolume started for volume "data"

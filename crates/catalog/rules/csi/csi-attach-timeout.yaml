operation: attach
persistence: unknown
confidence: generic
patterns:
  - 'timed out waiting for external-attacher'
  - 'attachdetachment timeout for volume'
  - 'attachment timeout for volume'
  - 'AttachVolume.Attach failed*DeadlineExceeded'
  - 'failed to attach: rpc error: code = DeadlineExceeded'
  - 'failed to detach: rpc error: code = DeadlineExceeded'
  - 'DeadlineExceeded desc = Failed to detach volume'
summary:
  en: >-
    The attach or detach timed out, likely because the CSI controller plugin is down or cannot
    complete the request.
  ja: アタッチまたはデタッチがタイムアウトしました。CSI コントローラープラグインが停止しているか、要求を完了できない可能性があります。
explanation:
  en: >-
    The csi-attacher sidecar must mark the VolumeAttachment as attached. The sidecar may not be
    running, may lack RBAC permissions, or may be waiting for the storage API. A driver that does
    not require attachment also times out if its CSIDriver object is missing.
  ja: csi-attacher サイドカーが VolumeAttachment をアタッチ済みにする必要があります。サイドカーの停止、RBAC の権限不足、ストレージ API の応答待ちが考えられます。アタッチが不要なドライバーでも、CSIDriver オブジェクトがないとタイムアウトします。
confirm:
  command: kubectl describe volumeattachment
  en: >-
    Check the Attach Error or Detach Error field for the reason that the driver reported. If neither
    is set, the csi-attacher sidecar has probably not processed the request.
  ja: Attach Error または Detach Error で、ドライバーが報告した理由を確認します。どちらもない場合は、csi-attacher サイドカーが要求を処理していない可能性があります。
fix:
  en: >-
    Make sure that the driver's controller pod is running, and fix any error in the log of its
    csi-attacher container. If the driver does not require attachment, apply the CSIDriver object
    that comes with the driver, which sets attachRequired: false.
  ja: 'ドライバーのコントローラー Pod を動かし、csi-attacher のログに出ているエラーを解消する。アタッチが不要なドライバーでは、付属の CSIDriver オブジェクト(attachRequired: false)を適用します。'
risk:
  en: >-
    If you apply a CSIDriver object, use the one that comes with the driver. For a driver that
    attaches disks, setting attachRequired: false makes new mounts fail.
  ja: >-
    CSIDriver オブジェクトを適用する場合は、ドライバーに付属のものを使ってください。ディスクをアタッチするドライバーに attachRequired: false を設定すると、新しいマウントが失敗します。
lesson: volumes
sources:
  - https://github.com/scaleway/scaleway-csi/issues/39
  - https://github.com/linode/linode-blockstorage-csi-driver/issues/88
  - https://github.com/kubernetes-csi/external-attacher/blob/e61060241a7b7315ce2bffbcdfad0a2bf5010d44/pkg/controller/csi_handler.go
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/csi/controller_server.go
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-35f1" : timed out waiting for external-attacher of
    csi.example.com CSI driver to attach volume 757935
  - >-
    Error processing "csi-9f2c": failed to attach: rpc error: code = DeadlineExceeded desc = context
    deadline exceeded
near_misses:
  - >-
    AttachVolume.Attach succeeded for volume "data"

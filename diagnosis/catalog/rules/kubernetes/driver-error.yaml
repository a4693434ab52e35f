title: 'rpc error: code = … desc ='
simulated: true
operation: any-driver-call
persistence: unknown
confidence: certain
patterns:
  - 'rpc error: code ='
  - 'GRPC error'
summary:
  en: A call to a CSI driver failed.
  ja: CSI ドライバーの呼び出しが失敗しました。
explanation:
  en: >-
    Kubernetes calls CSI drivers over gRPC. The code is only a category, and the real error follows
    "desc =". DeadlineExceeded, Aborted and Unavailable often pass on a retry. The driver's
    controller pod logs errors in provisioning and attaching, and its node plugin logs errors in
    mounting.
  ja: Kubernetes は gRPC で CSI ドライバーを呼び出します。code は分類にすぎず、本当のエラーは「desc =」の後にあります。DeadlineExceeded、Aborted、Unavailable は、再試行で解消することがよくあります。プロビジョニングとアタッチのエラーはドライバーのコントローラー Pod のログに、マウントのエラーはノードプラグインのログに記録されます。
confirm:
  command: kubectl get events -n NAMESPACE --field-selector type=Warning
  en: Find the whole event, which names the operation and the volume.
  ja: 操作とボリュームの名前を含む、イベントの全文を探します。
fix:
  en: >-
    Paste the whole event and the driver's log into the diagnosis (tsunagu why), which looks for the
    specific cause and its fix.
  ja: イベントの全文とドライバーのログを診断 (tsunagu why) に貼り付けて、具体的な原因と対処を調べます。
lesson: volumes
sources:
  - https://github.com/container-storage-interface/spec/blob/master/spec.md#volume-lifecycle
examples:
  - >-
    rpc error: code = DeadlineExceeded desc = context deadline exceeded
near_misses:
  - >-
    AttachVolume.Attach succeeded for volume "pvc-1f0c"

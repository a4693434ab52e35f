title: 'resize volume … by resizer … failed: … context deadline exceeded'
operation: expand
persistence: unknown
confidence: generic
patterns:
  - 'resize volume*by resizer*deadline exceeded'
  - 'resize volume*by resizer*DeadlineExceeded'
summary:
  en: >-
    Volume expansion timed out, likely because the storage system is slow or the CSI controller
    plugin cannot reach it.
  ja: ボリュームの拡張がタイムアウトしました。ストレージが遅いか、CSI コントローラープラグインが接続できない可能性があります。
explanation:
  en: >-
    csi-resizer waits 10 seconds by default and then retries. A slow expansion often continues in
    the storage system, and a later retry succeeds. A hung driver, or a size that the storage system
    cannot provide, keeps failing.
  ja: csi-resizer は既定で 10 秒待ってから再試行します。時間のかかる拡張はストレージ側で続行され、後の再試行で成功することがよくあります。ドライバーが応答しない場合や、ストレージが提供できないサイズの場合は失敗し続けます。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: >-
    Check whether a retry succeeded. If it did, there is a later FileSystemResizeRequired event, or
    Capacity shows the new size.
  ja: その後に FileSystemResizeRequired イベントがあるか、Capacity が新しいサイズなら、再試行は成功しています。
fix:
  en: >-
    Wait a few minutes. If the error persists, read the controller plugin's log, and check the
    storage system's health and size limits. If expansion is only slow, raise --timeout on
    csi-resizer.
  ja: 数分待ちます。続く場合は、コントローラープラグインのログと、ストレージの状態およびサイズの上限を確認します。拡張が遅いだけなら、csi-resizer の --timeout を延ばします。
sources:
  - https://github.com/kubernetes-csi/external-resizer/issues/474
  - https://github.com/openebs/rawfile-localpv/issues/15
  - https://github.com/kubernetes-csi/external-resizer/blob/beef24d8e070f5188a7bdc7fc46f902068e4da55/cmd/csi-resizer/main.go
examples:
  - >-
    resize volume "pv-a1eb" by resizer "csi.example.com" failed: rpc error: code = DeadlineExceeded
    desc = context deadline exceeded
near_misses:
  - >-
    External resizer is resizing volume pv-a1eb

operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'MountVolume.*code = DeadlineExceeded'
  - 'An operation with the given Volume*already exists'
  - 'An operation with the given volume*is already in progress'
unless:
  - 'failed to provision volume'
  - 'CreateVolume'
  - 'DeleteVolume'
  - 'AttachVolume.Attach'
  - 'deletion failed'
  - 'UnmountVolume'
  - 'UnmountDevice'
summary:
  en: >-
    The mount is hanging, likely because the node cannot reach the storage server or the driver is
    still preparing a large volume.
  ja: マウントが終わりません。ノードからストレージサーバーに到達できないか、ドライバーが大きなボリュームをまだ準備している可能性があります。
explanation:
  en: >-
    The kubelet's call to the CSI node plugin timed out. Until that call ends, the plugin may reject
    retries with "operation already exists". The cause can be a blocked network path, a filesystem
    check or an ownership change on many files.
  ja: kubelet から CSI ノードプラグインへの呼び出しがタイムアウトしました。その処理が終わるまで、再試行は operation already exists で拒否されることがあります。通信の遮断のほか、ファイルシステムの検査や大量のファイルの所有権の変更に時間がかかっている場合もあります。
confirm:
  command: kubectl logs DRIVER_POD -n DRIVER_NAMESPACE --all-containers --tail=200
  en: >-
    Look for the last step that was logged for this volume. Replace DRIVER_POD and DRIVER_NAMESPACE
    with the name and namespace of the driver's node plugin pod on the affected node.
  ja: このボリュームについて最後に記録された処理を確認します。DRIVER_POD と DRIVER_NAMESPACE は、該当ノードで動くドライバーのノードプラグインの Pod の名前と Namespace に置き換えてください。
fix:
  en: >-
    Check DNS, routes and firewall rules from the node to the storage server. If the log shows that
    the plugin is formatting or checking the filesystem, do not interrupt it. If the delay comes
    from changing the ownership of many files, set fsGroupChangePolicy: OnRootMismatch in the pod's
    securityContext.
  ja: >-
    ノードからストレージサーバーへの DNS、経路、ファイアウォールを確認してください。プラグインがファイルシステムのフォーマットや検査を行っているとログにある場合は、中断しないでください。大量のファイルの所有権の変更で遅れている場合は、Pod の securityContext に fsGroupChangePolicy: OnRootMismatch を設定します。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/blob-csi-driver/issues/1989
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/issues/1955
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/driver/node.go
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : rpc error: code = DeadlineExceeded desc = context
    deadline exceeded
  - >-
    MountVolume.MountDevice failed for volume "data" : rpc error: code = Aborted desc = An operation
    with the given Volume ID 42 already exists
near_misses:
  - >-
    Failed to create pod sandbox: rpc error: code = DeadlineExceeded desc = context deadline
    exceeded
  - >-
    failed to provision volume with StorageClass "fast": an operation with the given Volume ID
    pvc-a8b6 already exists

title: Timed out awaiting reconciliation of volumesnapshot
operation: snapshot
persistence: unknown
confidence: generic
patterns:
  - 'failed to take snapshot of the volume'
  - 'Failed to check and update snapshot content'
  - 'Timed out awaiting reconciliation of volumesnapshot'
  - 'error wait volume snapshot ready'
  - 'Failed to wait for VolumeSnapshot*to become ReadyToUse'
  - 'error executing custom action (groupResource=volumesnapshots*timed out waiting for the condition'
summary:
  en: >-
    The snapshot did not complete, likely because the CSI driver failed to take it or no snapshot
    controller is processing it.
  ja: スナップショットが完了しません。CSI ドライバーが作成に失敗したか、処理するスナップショットコントローラーがない可能性があります。
explanation:
  en: >-
    The snapshot controller creates a VolumeSnapshotContent, and the driver's csi-snapshotter
    sidecar then calls the storage system. Common causes are a missing controller or sidecar, a
    wrong driver or Secret in the VolumeSnapshotClass, and a snapshot that takes longer than the
    caller waits.
  ja: スナップショットコントローラーが VolumeSnapshotContent を作成し、ドライバーの csi-snapshotter サイドカーがストレージを呼び出します。よくある原因は、コントローラーやサイドカーがないこと、VolumeSnapshotClass のドライバー名や Secret の誤り、呼び出し側の待ち時間の超過です。
confirm:
  command: kubectl describe volumesnapshotcontent
  en: >-
    Check the VolumeSnapshotContent's Error field for the driver's reason. If there is no
    VolumeSnapshotContent, check the snapshot controller. If it has no status, check the sidecar.
  ja: Error にドライバーの理由が表示されます。オブジェクトがなければスナップショットコントローラーを、status がなければサイドカーを疑います。
fix:
  en: >-
    Fix the error that the driver reports, or install the missing controller or sidecar. If Velero
    timed out on a snapshot that is only slow, raise --csi-snapshot-timeout.
  ja: ドライバーが報告したエラーを解消するか、足りないコントローラーやサイドカーをインストールします。単に遅いだけのスナップショットで Velero がタイムアウトした場合は、--csi-snapshot-timeout を延ばします。
sources:
  - https://github.com/kubernetes-csi/external-snapshotter/blob/afb2f0d85e00e40cda621549d56fda11ccd3558b/pkg/sidecar-controller/snapshot_controller.go
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/pkg/util/csi/volume_snapshot.go
  - https://github.com/velero-io/velero/issues/6620
  - https://github.com/velero-io/velero/issues/5783
  - https://github.com/velero-io/velero/issues/9337
examples:
  - >-
    Timed out awaiting reconciliation of volumesnapshot app/velero-data-x7k2p
  - >-
    error to expose snapshot: error wait volume snapshot ready: timed out waiting for the condition
near_misses:
  - >-
    Waiting for a snapshot app/snap1 to be created by the CSI driver.

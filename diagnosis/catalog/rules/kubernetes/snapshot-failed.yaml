title: 'Failed to check and update snapshot content: failed to take snapshot of the volume'
simulated: true
operation: snapshot
persistence: unknown
confidence: certain
patterns:
  - 'Failed to check and update snapshot content'
  - 'Failed to create snapshot'
  - 'failed to take snapshot of the volume'
  - 'SnapshotContentCreationFailed'
  - 'SnapshotDeleteError'
summary:
  en: A volume snapshot could not be created or deleted.
  ja: ボリュームスナップショットを作成または削除できませんでした。
explanation:
  en: >-
    The real error is in status.error of the VolumeSnapshot or its VolumeSnapshotContent. A snapshot
    needs a Bound PVC of a CSI driver, a VolumeSnapshotClass for that driver, the snapshot
    controller and the driver's csi-snapshotter sidecar. A VolumeSnapshot with no status usually
    means that the snapshot controller is not running.
  ja: 本当のエラーは、VolumeSnapshot またはその VolumeSnapshotContent の status.error にあります。スナップショットには、CSI ドライバーの Bound の PVC、そのドライバー用の VolumeSnapshotClass、スナップショットコントローラー、ドライバーの csi-snapshotter サイドカーが必要です。VolumeSnapshot に status がなければ、通常はスナップショットコントローラーが動いていません。
confirm:
  command: kubectl describe volumesnapshot -n NAMESPACE
  en: Read the error under Status, and the events.
  ja: Status のエラーとイベントを確認します。
fix:
  en: >-
    Paste the output of kubectl describe volumesnapshot into the diagnosis (tsunagu why), which
    looks for the specific cause and its fix.
  ja: kubectl describe volumesnapshot の出力を診断 (tsunagu why) に貼り付けて、具体的な原因と対処を調べます。
sources:
  - https://kubernetes.io/docs/concepts/storage/volume-snapshots/
examples:
  - >-
    Failed to check and update snapshot content: failed to take snapshot of the volume
    0001-0009-rook-ceph-0000000000000002-7b1df741: "rpc error: code = Internal desc = provided
    secret is empty"
near_misses:
  - >-
    Successfully provisioned volume pvc-1f0c

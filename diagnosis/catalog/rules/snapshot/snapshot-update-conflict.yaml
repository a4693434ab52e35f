title: Operation cannot be fulfilled on volumesnapshotcontents… the object has been modified
operation: snapshot
persistence: transient
confidence: certain
patterns:
  - 'Operation cannot be fulfilled on volumesnapshot*the object has been modified'
summary:
  en: A snapshot object could not be updated because another controller changed it at the same time.
  ja: 別のコントローラーが同時に変更したため、スナップショットのオブジェクトを更新できませんでした。
explanation:
  en: >-
    The snapshot controller and the csi-snapshotter sidecar write to the same objects. The one with
    an outdated copy retries. A backup tool may still report the temporary error as a failure.
  ja: スナップショットコントローラーと csi-snapshotter サイドカーは同じオブジェクトを更新します。古いコピーを持っていた側は再試行します。ただし、バックアップツールがこの一時的なエラーを失敗として報告することがあります。
confirm:
  command: kubectl get volumesnapshot -A
  en: Check the snapshot's READYTOUSE column. If it is true, the retry succeeded.
  ja: READYTOUSE が true なら、再試行は成功しています。
fix:
  en: >-
    Wait for the retry. If conflicts are frequent, upgrade the snapshot controller and the sidecar,
    and check that only one snapshot controller is installed.
  ja: 再試行を待ちます。競合が頻発する場合は、スナップショットコントローラーとサイドカーをアップグレードし、コントローラーが重複してインストールされていないことを確認します。
sources:
  - https://github.com/kubernetes-csi/external-snapshotter/issues/300
  - https://github.com/kubernetes-csi/external-snapshotter/blob/afb2f0d85e00e40cda621549d56fda11ccd3558b/pkg/sidecar-controller/snapshot_controller.go
examples:
  - >-
    failed to remove VolumeSnapshotBeingCreated annotation on the content snapcontent-b52d:
    Operation cannot be fulfilled on volumesnapshotcontents.snapshot.storage.k8s.io
    "snapcontent-b52d": the object has been modified; please apply your changes to the latest
    version and try again
near_misses:
  - >-
    Operation cannot be fulfilled on deployments.apps "web": the object has been modified

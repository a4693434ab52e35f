title: VolumeSnapshotContent is missing
operation: snapshot
persistence: unknown
confidence: certain
patterns:
  - 'VolumeSnapshotContent is missing'
  - 'is bound to a different snapshot'
  - 'VolumeSnapshotContent is not bound to the VolumeSnapshot correctly'
  - 'is dynamically provisioned while expecting a pre-provisioned one'
  - 'is pre-provisioned while expecting a dynamically provisioned one'
summary:
  en: >-
    The VolumeSnapshot is unusable because its VolumeSnapshotContent is missing or does not match
    it.
  ja: VolumeSnapshotContent がないか対応していないため、VolumeSnapshot を使えません。
explanation:
  en: >-
    The two objects must refer to each other. The VolumeSnapshotContent was deleted, has not been
    created yet, or still holds the UID of an earlier VolumeSnapshot. An imported
    VolumeSnapshotContent needs source.snapshotHandle instead of volumeHandle.
  ja: 2 つのオブジェクトは互いを参照する必要があります。コンテンツが削除されたか、未作成か、以前の VolumeSnapshot の UID を保持しています。インポートするコンテンツには、volumeHandle ではなく source.snapshotHandle が必要です。
confirm:
  command: kubectl describe volumesnapshotcontent
  en: >-
    Check that the VolumeSnapshotContent exists, and compare its Volume Snapshot Ref with the
    snapshot's name, namespace and UID.
  ja: コンテンツが存在することを確認し、Volume Snapshot Ref をスナップショットの名前、Namespace、UID と比べます。
fix:
  en: >-
    If the snapshot still exists in the storage system, create a new VolumeSnapshotContent with its
    snapshotHandle, deletionPolicy: Retain and a volumeSnapshotRef without a UID. Point a new
    VolumeSnapshot at it. Otherwise, take a new snapshot.
  ja: >-
    ストレージシステムにスナップショットが残っていれば、その snapshotHandle、deletionPolicy: Retain、UID なしの volumeSnapshotRef で新しい VolumeSnapshotContent を作成します。新しい VolumeSnapshot からそれを参照します。残っていなければ、スナップショットを取り直します。
risk:
  en: >-
    Do not delete the old VolumeSnapshot or VolumeSnapshotContent while its deletionPolicy is
    Delete, because that also deletes the snapshot in the storage system.
  ja: deletionPolicy が Delete のまま、古い VolumeSnapshot や VolumeSnapshotContent を削除しないでください。ストレージシステム上のスナップショットも削除されます。
sources:
  - https://github.com/kubernetes-csi/external-snapshotter/blob/afb2f0d85e00e40cda621549d56fda11ccd3558b/pkg/common-controller/snapshot_controller.go
examples:
  - >-
    Warning SnapshotContentMissing VolumeSnapshotContent is missing
near_misses:
  - >-
    Waiting for a snapshot app/snap1 to be created by the CSI driver.

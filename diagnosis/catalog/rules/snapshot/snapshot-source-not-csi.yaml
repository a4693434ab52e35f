title: cannot find CSI PersistentVolumeSource for volume
operation: snapshot
persistence: permanent
confidence: certain
patterns:
  - 'cannot find CSI PersistentVolumeSource for volume'
  - 'snapshotting non-CSI volumes is not supported'
summary:
  en: The snapshot was not taken because the source PV is not a CSI volume.
  ja: ソースの PV が CSI ボリュームではないため、スナップショットを作成できません。
explanation:
  en: >-
    VolumeSnapshots need a PV with spec.csi. PVs from in-tree provisioners such as
    kubernetes.io/aws-ebs do not have it, even with CSI migration, and neither do hostPath, local or
    nfs PVs.
  ja: VolumeSnapshot には spec.csi を持つ PV が必要です。kubernetes.io/aws-ebs などの in-tree プロビジョナーが作成した PV は、CSI マイグレーションが有効でも spec.csi を持ちません。hostPath、local、nfs の PV も同様です。
confirm:
  command: kubectl get pv -o custom-columns=NAME:.metadata.name,CLAIM:.spec.claimRef.name,DRIVER:.spec.csi.driver
  en: Check the DRIVER column. A source PV without a driver confirms the cause.
  ja: ソースの PV の DRIVER が空であることを確認します。
fix:
  en: >-
    Copy the data to a new PVC whose StorageClass uses a CSI driver with snapshot support. Until
    then, use the storage provider's own snapshots or a file-level backup.
  ja: スナップショット対応の CSI ドライバーを使う StorageClass で新しい PVC を作成し、データをコピーします。それまでは、ストレージ側のスナップショットやファイル単位のバックアップを使います。
risk:
  en: >-
    Stop the application before you copy its data to a new PVC, and keep the old PVC until you have
    verified the new one.
  ja: コピー中はアプリケーションを停止し、新しい PVC を検証するまで元の PVC を残してください。
sources:
  - https://github.com/kubernetes-csi/external-snapshotter/blob/afb2f0d85e00e40cda621549d56fda11ccd3558b/pkg/common-controller/snapshot_controller.go
examples:
  - >-
    Failed to create snapshot content with error cannot find CSI PersistentVolumeSource for volume
    pvc-3f1a
near_misses:
  - >-
    Snapshot app/snap1 was successfully created by the CSI driver.

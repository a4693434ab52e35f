title: must have the same volume mode for cloning
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'is not handled by CSI driver of StorageClass'
  - 'must have the same volume mode for cloning'
  - 'modifies the mode of the source volume but does not have permission'
summary:
  en: >-
    The restore or clone failed because the new PVC uses a different CSI driver or volumeMode than
    its source.
  ja: 新しい PVC の CSI ドライバーまたは volumeMode がソースと異なるため、復元またはクローンに失敗しました。
explanation:
  en: >-
    Only the driver that took a snapshot can restore it. The new PVC must normally have the same
    volumeMode, Filesystem or Block, as the source volume.
  ja: スナップショットを復元できるのは、作成したドライバーだけです。新しい PVC の volumeMode (Filesystem または Block) は、通常ソースのボリュームと同じにする必要があります。
confirm:
  command: kubectl get pvc,volumesnapshot -n NAMESPACE -o wide
  en: Compare the STORAGECLASS and VOLUMEMODE of the new PVC with those of the source PVC.
  ja: 新しい PVC の STORAGECLASS と VOLUMEMODE を、ソースの PVC と比べます。
fix:
  en: >-
    Recreate the Pending PVC with the same StorageClass and volumeMode as the source. To restore a
    snapshot with a different volumeMode on purpose, annotate the VolumeSnapshotContent with
    snapshot.storage.kubernetes.io/allow-volume-mode-change=true.
  ja: ソースと同じ StorageClass と volumeMode で、Pending の PVC を再作成します。復元時に意図してモードを変える場合は、VolumeSnapshotContent に snapshot.storage.kubernetes.io/allow-volume-mode-change=true アノテーションを付けます。
  by_hand: [restore-pvc]
risk:
  en: >-
    When you recreate the Pending PVC, do not delete the source snapshot or source PVC. Restore a
    snapshot with a different volumeMode only if you trust its contents, because a malformed
    filesystem can crash the node.
  ja: Pending の PVC を再作成するときに、ソースのスナップショットや PVC を削除しないでください。不正なファイルシステムはノードをクラッシュさせることがあるため、異なる volumeMode で復元するのは内容を信頼できるスナップショットに限ってください。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/external-provisioner/blob/0688604faa43ae14273cf71fbfde4f3534ec6b8c/pkg/controller/controller.go
  - https://github.com/kubevirt/containerized-data-importer/pull/2362
examples:
  - >-
    error getting handle for DataSource Type PersistentVolumeClaim by Name data: the source PVC and
    destination PVCs must have the same volume mode for cloning. Source is Block, but new PVC
    requested Filesystem
near_misses:
  - >-
    Successfully provisioned volume pvc-3f1a
  - >-
    created volume capacity 1024 less than requested capacity 2048

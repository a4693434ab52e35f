operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'is not handled by CSI driver of StorageClass'
  - 'must have the same volume mode for cloning'
  - 'modifies the mode of the source volume but does not have permission'
  - 'is less than the size*for the source snapshot'
  - 'new PVC request must be greater than or equal in size to the specified PVC data source'
  - 'target resources requests storage size is smaller than the source'
summary:
  en: >-
    The restore or clone failed because the new PVC is smaller than its source, or uses a different
    CSI driver or volumeMode.
  ja: 新しい PVC がソースより小さいか、CSI ドライバーまたは volumeMode がソースと異なるため、復元またはクローンに失敗しました。
explanation:
  en: >-
    The PVC must request at least the snapshot's restoreSize or the source PVC's size, however
    little data it holds. Only the driver that took a snapshot can restore it, and volumeMode must
    normally stay the same.
  ja: 実際のデータ量にかかわらず、PVC にはスナップショットの restoreSize またはソース PVC 以上の容量が必要です。スナップショットを復元できるのは作成したドライバーだけで、volumeMode も通常は変更できません。
confirm:
  command: kubectl get pvc,volumesnapshot -n NAMESPACE -o wide
  en: >-
    Compare the new PVC's manifest with the source's RESTORESIZE or CAPACITY, STORAGECLASS and
    VOLUMEMODE.
  ja: 新しい PVC のマニフェストを、ソースの RESTORESIZE または CAPACITY、STORAGECLASS、VOLUMEMODE と比べます。
fix:
  en: >-
    Recreate the Pending PVC with at least the source's size, and the same StorageClass and
    volumeMode. For an intended mode change on restore, annotate the VolumeSnapshotContent with
    snapshot.storage.kubernetes.io/allow-volume-mode-change=true.
  ja: ソース以上の容量と、ソースと同じ StorageClass と volumeMode で、Pending の PVC を再作成する。復元時に意図してモードを変える場合は、VolumeSnapshotContent に snapshot.storage.kubernetes.io/allow-volume-mode-change=true アノテーションを付けます。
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
  - >-
    error getting handle for DataSource Type VolumeSnapshot by Name snap1: requested volume size
    1073741824 is less than the size 2147483648 for the source snapshot snap1
  - >-
    admission webhook "datavolume-validate.cdi.kubevirt.io" denied the request: target resources
    requests storage size is smaller than the source
near_misses:
  - >-
    Successfully provisioned volume pvc-3f1a
  - >-
    created volume capacity 1024 less than requested capacity 2048

title: requested volume size … is less than the size … for the source snapshot
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'is less than the size*for the source snapshot'
  - 'new PVC request must be greater than or equal in size to the specified PVC data source'
  - 'target resources requests storage size is smaller than the source'
summary:
  en: >-
    The restore or clone failed because the new PVC requests less storage than the size of its
    source.
  ja: 新しい PVC の要求容量がソースの容量より小さいため、復元またはクローンに失敗しました。
explanation:
  en: >-
    The new PVC must request at least the snapshot's restoreSize or the source PVC's size, however
    little data the source holds. The request of a Pending PVC cannot be changed.
  ja: 実際のデータ量にかかわらず、新しい PVC にはスナップショットの restoreSize またはソース PVC 以上の容量が必要です。Pending の PVC の要求容量は変更できません。
confirm:
  command: kubectl get volumesnapshot,pvc -n NAMESPACE
  en: >-
    Find the minimum size: RESTORESIZE if the source is a snapshot, or CAPACITY if it is a PVC.
  ja: 必要な最小の容量を確認します。ソースがスナップショットなら RESTORESIZE、PVC なら CAPACITY です。
fix:
  en: A Pending PVC cannot be resized. Recreate it with at least the source's size.
  ja: Pending の PVC のサイズは変更できません。ソース以上のサイズで再作成します。
  yaml: |
    # PersistentVolumeClaim
    spec:
      resources:
        requests:
          storage: SOURCE_SIZE
values:
  SOURCE_SIZE: 'is less than the size * for the source snapshot'
risk:
  en: When you recreate the Pending PVC, do not delete the source snapshot or source PVC.
  ja: Pending の PVC を再作成するときに、ソースのスナップショットや PVC を削除しないでください。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/external-provisioner/blob/0688604faa43ae14273cf71fbfde4f3534ec6b8c/pkg/controller/controller.go
  - https://github.com/kubevirt/containerized-data-importer/pull/2362
examples:
  - >-
    error getting handle for DataSource Type VolumeSnapshot by Name snap1: requested volume size
    1073741824 is less than the size 2147483648 for the source snapshot snap1
  - >-
    admission webhook "datavolume-validate.cdi.kubevirt.io" denied the request: target resources
    requests storage size is smaller than the source
near_misses:
  - >-
    created volume capacity 1024 less than requested capacity 2048

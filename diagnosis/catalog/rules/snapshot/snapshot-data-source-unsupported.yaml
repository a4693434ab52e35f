title: CSI driver does not support clone operations
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'CSI driver does not support clone operations'
  - 'CSI driver does not support snapshot restore'
  - 'Only CSI plugin can provision a claim with a datasource'
summary:
  en: >-
    The PVC cannot be provisioned because its driver does not support cloning or restoring from this
    dataSource.
  ja: ドライバーがこの dataSource からのクローンや復元に対応していないため、PVC をプロビジョニングできません。
explanation:
  en: >-
    Cloning and snapshots are optional CSI capabilities. Some drivers added them only in later
    versions, and in-tree provisioners support neither.
  ja: クローンとスナップショットは CSI のオプション機能です。新しいバージョンで初めて対応したドライバーもあり、in-tree のプロビジョナーはどちらにも対応していません。
confirm:
  command: kubectl get storageclass
  en: Find the PVC's provisioner, and check the features of that driver's installed version.
  ja: PVC のプロビジョナーを調べ、インストールされているバージョンの対応機能を確認します。
fix:
  en: >-
    Upgrade the driver, or use the source volume's CSI StorageClass. If only cloning is unsupported,
    restore a VolumeSnapshot instead. Otherwise, create a PVC without dataSource and copy the data.
  ja: ドライバーをアップグレードするか、ソースのボリュームの CSI StorageClass を使います。クローンだけが未対応なら、代わりに VolumeSnapshot から復元します。それ以外の場合は、dataSource なしで PVC を作成してデータをコピーします。
  by_hand: [create-volume]
risk:
  en: Copying a volume while an application writes to it can produce an inconsistent copy.
  ja: ソースへの書き込み中にコピーすると、データが不整合になることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/external-provisioner/blob/0688604faa43ae14273cf71fbfde4f3534ec6b8c/pkg/controller/controller.go
  - https://github.com/openshift/microshift/blob/8e16b12fda5b1dccc41a6de48b3e356cc7d5048b/deps/github.com/openshift/kubernetes/pkg/controller/volume/persistentvolume/pv_controller.go
examples:
  - >-
    failed to provision volume with StorageClass "fast": CSI driver does not support clone
    operations: controller CLONE_VOLUME capability is not reported
near_misses:
  - >-
    CSI driver does not support ControllerPublishUnpublish, using trivial handler

title: claim in dataSource not bound or invalid
operation: provision
persistence: unknown
confidence: likely
patterns:
  - 'the PVC DataSource*must have a status of Bound'
  - 'the PVC DataSource*is currently being deleted'
  - 'claim in dataSource not bound or invalid'
  - 'DataSource Type PersistentVolumeClaim*error getting PVC*not found'
summary:
  en: The PVC cannot be cloned, likely because the source PVC is not Bound or uses another driver.
  ja: PVC をクローンできません。ソースの PVC が Bound でないか、別のドライバーを使っている可能性があります。
explanation:
  en: >-
    The source must be a Bound PVC in the same namespace, and a clone needs the same CSI driver.
    With WaitForFirstConsumer, the source stays Pending until a pod uses it. A source with an
    in-tree or non-CSI volume is reported as invalid.
  ja: ソースは同じ Namespace の Bound の PVC である必要があり、クローンには同じ CSI ドライバーが必要です。WaitForFirstConsumer では、Pod が使うまでソースは Pending のままです。in-tree や CSI 以外のボリュームのソースは invalid と報告されます。
confirm:
  command: kubectl get pvc -n NAMESPACE
  en: Check the source PVC's name, STATUS and STORAGECLASS.
  ja: ソースの PVC の名前、STATUS、STORAGECLASS を確認します。
fix:
  en: >-
    If the source PVC is Pending, start a pod that uses it. If the name or driver is wrong, create a
    new PVC with the correct dataSource and the source's StorageClass. To change drivers, copy the
    data instead.
  ja: ソースが Pending なら、それを使う Pod を起動します。名前やドライバーが誤っている場合は、正しい dataSource とソースの StorageClass で新しい PVC を作成します。ドライバーを変える場合は、代わりにデータをコピーします。
  by_hand: [restore-pvc]
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/external-provisioner/blob/0688604faa43ae14273cf71fbfde4f3534ec6b8c/pkg/controller/controller.go
examples:
  - >-
    failed to provision volume with StorageClass "fast": error getting handle for DataSource Type
    PersistentVolumeClaim by Name src: claim in dataSource not bound or invalid
near_misses:
  - >-
    Successfully provisioned volume pvc-1

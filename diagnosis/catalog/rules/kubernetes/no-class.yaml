title: no persistent volumes available for this claim and no storage class is set
simulated: true
operation: bind
persistence: permanent
confidence: likely
patterns:
  - 'no persistent volumes available for this claim and no storage class is set'
  - 'FailedBinding'
  - 'pod has unbound immediate PersistentVolumeClaims'
summary:
  en: >-
    The PVC has no StorageClass and no PV matches it, likely because the cluster has no default
    StorageClass.
  ja: PVC に StorageClass がなく、一致する PV もありません。クラスターにデフォルトの StorageClass がない可能性があります。
explanation:
  en: >-
    A PVC that omits storageClassName gets the default StorageClass. Without one, it can bind only
    to an existing PV that has no class. Since Kubernetes 1.26, a new default also applies to PVCs
    that are already Pending. A PVC with storageClassName: "" never gets the default.
  ja: >-
    storageClassName を省略した PVC には、デフォルトの StorageClass が設定されます。デフォルトがなければ、クラスのない既存の PV にしかバインドできません。Kubernetes 1.26 以降は、後から設定したデフォルトが Pending の PVC にも適用されます。storageClassName: "" の PVC には適用されません。
confirm:
  command: kubectl get storageclass
  en: Check that no StorageClass is marked (default).
  ja: (default) と表示される StorageClass がないことを確認します。
fix:
  en: >-
    Make one of the StorageClasses, CLASS_NAME, the default. If the cluster has none, first install
    a CSI driver or another provisioner.
  ja: いずれかの StorageClass (CLASS_NAME) をデフォルトにします。1 つもなければ、先に CSI ドライバーなどのプロビジョナーをインストールします。
  command: kubectl annotate storageclass CLASS_NAME storageclass.kubernetes.io/is-default-class=true --overwrite
risk:
  en: >-
    The default applies to every pending or future PVC in the cluster that has no storageClassName.
  ja: デフォルトは、storageClassName のない、クラスター内の待機中および今後のすべての PVC に適用されます。
lesson: pv-binding
sources:
  - https://kubernetes.io/docs/concepts/storage/persistent-volumes/#binding
examples:
  - >-
    no persistent volumes available for this claim and no storage class is set
  - >-
    0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.
near_misses:
  - >-
    waiting for first consumer to be created before binding

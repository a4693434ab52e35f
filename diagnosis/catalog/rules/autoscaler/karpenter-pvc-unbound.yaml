title: unbound pvc must define a storage class
operation: schedule
persistence: unknown
confidence: certain
patterns:
  - 'unbound pvc must define a storage class'
  - 'pvc with immediate volume binding mode must be bound'
  - 'failed to validate pvc, failed to get storage class'
summary:
  en: >-
    Karpenter launches no node for the pod because its PVC is unbound and has no usable
    WaitForFirstConsumer StorageClass.
  ja: PVC が未バインドで、使用できる WaitForFirstConsumer の StorageClass もないため、Karpenter が Pod 用のノードを起動しません。
explanation:
  en: >-
    A new node cannot help if the PVC has no StorageClass or names one that does not exist. Recent
    EKS clusters have no default StorageClass. With Immediate binding, Karpenter waits until the
    volume is provisioned.
  ja: PVC に StorageClass がない場合や、存在しないものを指定している場合は、ノードを追加しても解決しません。最近の EKS クラスターにはデフォルトの StorageClass がありません。Immediate バインディングでは、Karpenter はボリュームのプロビジョニングを待ちます。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: >-
    Check that the StorageClass field names an existing StorageClass, and read the events for
    provisioning errors.
  ja: StorageClass が既存のクラスを指しているか確認し、イベントでプロビジョニングのエラーを探します。
fix:
  en: >-
    If the PVC has no StorageClass, make one with WaitForFirstConsumer the default. Since Kubernetes
    1.26, the PVC then uses it. If the PVC names a missing StorageClass, create that instead.
  ja: PVC に StorageClass がない場合は、WaitForFirstConsumer の StorageClass をデフォルトにします。Kubernetes 1.26 以降では、PVC がそのクラスを使うようになります。PVC が存在しない StorageClass を指定している場合は、そのクラスを作成します。
  command: kubectl annotate storageclass CLASS_NAME storageclass.kubernetes.io/is-default-class=true --overwrite
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/karpenter/blob/2266468104f36373ed002241afaee2d3bbc26078/pkg/controllers/provisioning/scheduling/volumetopology.go
  - https://github.com/n8n-io/terraform-aws-n8n/issues/22
examples:
  - >-
    ignoring pod, unbound pvc must define a storage class (PersistentVolumeClaim=default/data)
near_misses:
  - >-
    0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.

title: field can not be less than previous value
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'field can not be less than previous value'
  - 'field can not be less than status.capacity'
  - 'can''t shrink existing storage'
  - 'can''t shrunk size from'
  - 'shrinking persistent volumes is not supported'
summary:
  en: >-
    The update was rejected because it requests less storage than the PVC already has, and PVCs
    cannot shrink.
  ja: PVC は縮小できないため、現在より小さい容量を要求する更新が拒否されました。
explanation:
  en: >-
    This often happens after a PVC was expanded by hand or by an autoscaler while the manifest or
    Helm values kept the old size. Note that 10G is less than 10Gi.
  ja: PVC を手動やオートスケーラーで拡張した後、マニフェストや Helm の値が古い容量のままの場合によく起きます。10G は 10Gi より小さいことにも注意してください。
confirm:
  command: kubectl get pvc PVC_NAME -n NAMESPACE -o yaml
  en: Compare spec.resources.requests.storage and status.capacity with the size in the manifest.
  ja: spec.resources.requests.storage と status.capacity を、マニフェストの容量と比べます。
fix:
  en: >-
    In the manifest or chart values, request at least the PVC's current size. A smaller volume needs
    a new PVC and a copy of the data.
  ja: マニフェストやチャートの values で、PVC の現在のサイズ以上を要求します。小さいボリュームにするには、新しい PVC を作成してデータをコピーします。
  yaml: |
    # PersistentVolumeClaim
    spec:
      resources:
        requests:
          storage: CURRENT_SIZE
risk:
  en: Do not delete the PVC to get past this error. That can destroy its data.
  ja: このエラーを回避するために PVC を削除しないでください。データが失われるおそれがあります。
sources:
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/vendor/k8s.io/kubernetes/pkg/apis/core/validation/validation.go
  - https://github.com/cloudnative-pg/cloudnative-pg/issues/2405
  - https://github.com/pingcap/tidb-operator/issues/5651
  - https://github.com/rabbitmq/cluster-operator/issues/2023
examples:
  - >-
    The PersistentVolumeClaim "data" is invalid: spec.resources.requests.storage: Forbidden: field
    can not be less than previous value
  - >-
    admission webhook "vcluster.kb.io" denied the request: spec.storage: Invalid value: "10Gi":
    can't shrink existing storage from 20Gi to 10Gi
  - >-
    volume shop/pd-db-pd-0 modification is not allowed: can't shrunk size from 2Gi to 1740Mi
  - >-
    shrinking persistent volumes is not supported
near_misses:
  - >-
    spec.replicas: Invalid value: -1: must be greater than or equal to 0

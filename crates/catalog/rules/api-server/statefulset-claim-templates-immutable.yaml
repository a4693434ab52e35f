operation: apply
persistence: permanent
confidence: likely
patterns:
  - 'updates to statefulset spec for fields other than'
summary:
  en: >-
    The StatefulSet update was rejected, likely because it changes volumeClaimTemplates, which is
    immutable.
  ja: StatefulSet の更新が拒否されました。変更できない volumeClaimTemplates を変更している可能性があります。
explanation:
  en: >-
    A new size, StorageClass or label in volumeClaimTemplates causes this, including a chart version
    label. So does a change to selector, serviceName or podManagementPolicy. The template never
    affects existing PVCs.
  ja: volumeClaimTemplates の容量、StorageClass、ラベル(チャートのバージョンのラベルを含む)を変更すると発生します。selector、serviceName、podManagementPolicy の変更でも同じです。テンプレートは既存の PVC には影響しません。
confirm:
  command: kubectl get statefulset -n NAMESPACE -o yaml
  en: >-
    Compare volumeClaimTemplates, selector, serviceName and podManagementPolicy with the new
    manifest.
  ja: volumeClaimTemplates、selector、serviceName、podManagementPolicy を新しいマニフェストと比べます。
fix:
  en: >-
    Revert the change if it was not intended. To increase the size, expand each PVC, delete only the
    StatefulSet object with --cascade=orphan so that its pods and PVCs remain, and apply the new
    manifest.
  ja: 意図しない変更であれば元に戻す。容量を増やす場合は、各 PVC を拡張し、--cascade=orphan で Pod と PVC を残したまま StatefulSet オブジェクトだけを削除してから、新しいマニフェストを適用します。
risk:
  en: >-
    Back up the data before you recreate a StatefulSet, and keep its selector and
    volumeClaimTemplates names unchanged. Unless you pass --cascade=orphan to kubectl delete,
    deleting a StatefulSet also deletes its pods and, if
    persistentVolumeClaimRetentionPolicy.whenDeleted is Delete, its PVCs.
  ja: StatefulSet を再作成する前にデータをバックアップし、selector と volumeClaimTemplates の名前は変えないでください。kubectl delete に --cascade=orphan を付けずに StatefulSet を削除すると Pod も削除され、persistentVolumeClaimRetentionPolicy.whenDeleted が Delete なら PVC も削除されます。
sources:
  - https://github.com/bitnami/charts/issues/21787
  - https://github.com/timescale/helm-charts/issues/120
  - https://github.com/kubernetes/kubernetes/issues/69041
examples:
  - >-
    StatefulSet.apps "db" is invalid: spec: Forbidden: updates to statefulset spec for fields other
    than 'replicas', 'template', and 'updateStrategy' are forbidden
near_misses:
  - >-
    statefulset.apps/db configured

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
    The API server rejects any change to volumeClaimTemplates, such as a new size, StorageClass or
    label (including a chart version label). It also rejects changes to selector, serviceName and
    podManagementPolicy. The templates apply only to new PVCs, so existing PVCs must be expanded
    separately.
  ja: API サーバーは、容量、StorageClass、ラベル(チャートのバージョンのラベルを含む)など、volumeClaimTemplates の変更をすべて拒否します。selector、serviceName、podManagementPolicy の変更も同様です。テンプレートは新しい PVC にだけ適用されるため、既存の PVC は別途拡張する必要があります。
confirm:
  command: kubectl get statefulset STATEFULSET_NAME -n NAMESPACE -o yaml
  en: >-
    Compare volumeClaimTemplates, selector, serviceName and podManagementPolicy with the new
    manifest.
  ja: volumeClaimTemplates、selector、serviceName、podManagementPolicy を新しいマニフェストと比べます。
fix:
  en: >-
    If the change was not intended, revert it. If it increases the size, first expand each existing
    PVC. Then, for any intended change, delete the StatefulSet with --cascade=orphan, so that its
    pods and PVCs remain, and apply the new manifest.
  ja: 意図しない変更であれば元に戻す。容量を増やす場合は、先に既存の各 PVC を拡張します。意図した変更を適用するには、--cascade=orphan で Pod と PVC を残したまま StatefulSet を削除してから、新しいマニフェストを適用します。
risk:
  en: >-
    If you recreate the StatefulSet, back up its data first, and keep its selector and the names of
    its volumeClaimTemplates. Without the --cascade=orphan option, deleting a StatefulSet also
    deletes its pods and, if persistentVolumeClaimRetentionPolicy.whenDeleted is Delete, its PVCs.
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

title: 'Forbidden: updates to statefulset spec for fields other than … are forbidden'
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
    To keep the change, recreate the StatefulSet. For a larger size, first expand each PVC,
    which needs allowVolumeExpansion: true.
  ja: 変更を反映するには、StatefulSet を再作成します。サイズを増やした場合は、先に各 PVC を拡張します(allowVolumeExpansion が必要です)。
  action: expand-pvc
then:
  - en: Save the StatefulSet.
    ja: StatefulSet を保存します。
    command: kubectl get statefulset STATEFULSET_NAME -n NAMESPACE -o yaml > statefulset-STATEFULSET_NAME.yaml
  - en: Delete only the StatefulSet, keeping its pods and PVCs. Then reapply your change.
    ja: Pod と PVC を残して StatefulSet だけを削除し、変更をもう一度適用します。
    risky: true
    command: kubectl delete statefulset STATEFULSET_NAME -n NAMESPACE --cascade=orphan --timeout=1m
risk:
  en: >-
    Without --cascade=orphan, deleting a StatefulSet can delete its PVCs. Keep its selector and
    template names unchanged.
  ja: --cascade=orphan を付けずに StatefulSet を削除すると、PVC も削除されることがあります。セレクターとテンプレートの名前は変更しないでください。
sources:
  - https://github.com/bitnami/charts/issues/21787
  - https://github.com/timescale/helm-charts/issues/120
  - https://github.com/kubernetes/kubernetes/issues/69041
  - https://github.com/prometheus-operator/prometheus-operator/blob/14e14f790145bbbf23c2f56a3923dcf297d194fc/Documentation/platform/storage.md
examples:
  - >-
    StatefulSet.apps "db" is invalid: spec: Forbidden: updates to statefulset spec for fields other
    than 'replicas', 'template', and 'updateStrategy' are forbidden
near_misses:
  - >-
    statefulset.apps/db configured

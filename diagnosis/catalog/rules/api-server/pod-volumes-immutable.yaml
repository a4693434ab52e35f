title: 'spec: Forbidden: pod updates may not change fields other than'
operation: apply
persistence: permanent
confidence: likely
patterns:
  - 'in StatefulSet * failed error: Pod "*" is invalid: spec: Forbidden: pod updates may not change fields'
  - 'core.PodSpec{ Volumes: []core.Volume{ +'
  - 'core.PodSpec{ Volumes: []core.Volume{ -'
context:
  - 'pod updates may not change fields'
summary:
  en: The update was rejected, likely because it changes the volumes of an existing pod.
  ja: 更新が拒否されました。既存の Pod のボリュームを変更しようとしている可能性があります。
explanation:
  en: >-
    A pod's volumes cannot be changed. The StatefulSet controller tries to change them if a pod does
    not match volumeClaimTemplates, for example after the StatefulSet was recreated with different
    templates. A webhook that rewrites the pod's volumes has the same effect.
  ja: Pod のボリュームは変更できません。StatefulSet を別のテンプレートで再作成した後など、Pod が volumeClaimTemplates と一致しないと、StatefulSet コントローラーが変更を試みます。Webhook が Pod のボリュームを書き換える場合も同様です。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: Compare Volumes with the manifest or the StatefulSet's volumeClaimTemplates.
  ja: Volumes を、マニフェストまたは StatefulSet の volumeClaimTemplates と比べます。
fix:
  en: >-
    Revert the change if it was not intended. Otherwise, recreate the pod, keeping its PVCs. A
    StatefulSet replaces a deleted pod automatically. If a webhook rewrites the volumes, exclude the
    pod from that webhook.
  ja: 意図しない変更であれば元に戻します。そうでなければ、PVC を残したまま Pod を再作成します。StatefulSet の Pod は、削除すると自動で再作成されます。Webhook がボリュームを書き換えている場合は、その Pod を対象から外します。
  by_hand: [stop-pods]
risk:
  en: >-
    Recreating the pod interrupts it and deletes its emptyDir data. Renaming a volumeClaimTemplate
    gives the pod a new, empty PVC, so keep the old PVC.
  ja: Pod を再作成すると処理が中断し、emptyDir の内容が失われます。volumeClaimTemplates の名前を変えると新しい空の PVC が使われるため、古い PVC を残してください。
sources:
  - https://github.com/VictoriaMetrics/operator/issues/344
  - https://github.com/openkruise/kruise/issues/1389
  - https://github.com/juicedata/juicefs-csi-driver/issues/959
examples:
  - >-
    update Pod db-0 in StatefulSet db failed error: Pod "db-0" is invalid: spec: Forbidden: pod
    updates may not change fields other than `spec.containers[*].image`
  - >-
    Pod "db-0" is invalid: spec: Forbidden: pod updates may not change fields other than
    `spec.containers[*].image` core.PodSpec{ Volumes: []core.Volume{ + { + Name: "data-pvc",
near_misses:
  - >-
    The Pod "shpod" is invalid: spec: Forbidden: pod updates may not change fields other than
    `spec.containers[*].image` core.PodSpec{ Volumes: []core.Volume{{Name: "token"}},
    InitContainers: nil,

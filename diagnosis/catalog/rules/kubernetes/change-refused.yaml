title: 'PersistentVolumeClaim "…" is invalid: spec: Forbidden'
simulated: true
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'PersistentVolumeClaim "*" is invalid'
  - 'PersistentVolume "*" is invalid'
  - 'StorageClass "*" is invalid'
  - 'StatefulSet "*" is invalid'
  - 'persistentvolumeclaims "*" is forbidden'
  - 'spec is immutable after creation'
summary:
  en: The API server rejected a request, so the object was not created or changed.
  ja: API サーバーがリクエストを拒否したため、オブジェクトは作成も変更もされていません。
explanation:
  en: >-
    The text after "is invalid" or "is forbidden" names the field or policy. Many storage fields are
    immutable: most of a PVC's spec, a PV's volume source, a StorageClass's parameters and a
    StatefulSet's volumeClaimTemplates. Quotas and admission policies also reject requests.
  ja: 「is invalid」や「is forbidden」の後に、該当するフィールドやポリシーが表示されます。PVC の spec の大部分、PV のボリュームソース、StorageClass の parameters、StatefulSet の volumeClaimTemplates など、ストレージのフィールドの多くは変更できません。クォータやアドミッションポリシーもリクエストを拒否します。
confirm:
  command: kubectl get pvc PVC_NAME -n NAMESPACE -o yaml
  en: Compare the live object with your manifest.
  ja: クラスター上のオブジェクトをマニフェストと比べます。
fix:
  en: If the field is immutable, set it back to its live value in your manifest.
  ja: 変更できないフィールドであれば、マニフェストの値をクラスター上の値に戻します。
then:
  - en: >-
      Otherwise, paste the whole error into the diagnosis (tsunagu why), which looks for the
      specific cause and its fix.
    ja: それ以外の場合は、エラーの全文を診断 (tsunagu why) に貼り付けて、具体的な原因と対処を調べます。
risk:
  en: >-
    Deleting or replacing a PVC to get past this error can delete its data. Set its PV to Retain
    first.
  ja: このエラーを避けるために PVC を削除したり置き換えたりすると、データが削除されるおそれがあります。先に PV を Retain にしてください。
sources:
  - https://kubernetes.io/docs/concepts/storage/persistent-volumes/
  - https://kubernetes.io/docs/tasks/administer-cluster/change-pv-reclaim-policy/
examples:
  - >-
    PersistentVolumeClaim "data" is invalid: spec: Forbidden: spec is immutable after creation
    except resources.requests for bound claims
near_misses:
  - >-
    persistentvolumeclaims "data" not found

title: 'Status: Terminating … Finalizers: [kubernetes.io/pvc-protection]'
simulated: true
operation: delete
persistence: permanent
confidence: certain
patterns:
  - 'kubernetes.io/pvc-protection'
  - 'kubernetes.io/pv-protection'
  - 'persistentvolumeclaim "*" is being deleted'
  - 'PVC is being deleted'
  - 'Terminating'
summary:
  en: The PVC is stuck Terminating because a pod still uses it.
  ja: Pod がまだ使用しているため、PVC が Terminating のままです。
explanation:
  en: >-
    The deletion cannot be canceled. It completes as soon as the last pod that uses the PVC is gone,
    including Completed pods, and a PV with the Delete policy is then deleted with its data.
    Likewise, a PV stays Terminating while a PVC is bound to it. In that case, copy the data to a
    new PVC before you stop its pods.
  ja: 削除は取り消せません。Completed のものも含め、PVC を使う最後の Pod がなくなると削除が完了し、回収ポリシーが Delete の PV はデータごと削除されます。同様に、PV は PVC がバインドされている間 Terminating のままです。その場合は、Pod を停止する前にデータを新しい PVC にコピーします。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: Used By lists the pods that block the deletion, and Volume names the PV.
  ja: 削除を妨げている Pod は Used By に、PV の名前は Volume に表示されます。
fix:
  en: To keep the data, set the PV to Retain. Do the same for any other Terminating PVC of the pod.
  ja: データを残すには、PV を Retain にします。Pod が使うほかの Terminating の PVC についても同様にします。
  action: retain-pv
then:
  - en: >-
      To keep using the data, save the manifest of the PVC, and reserve the PV for it while it is
      still Terminating.
    ja: データを使い続けるには、PVC のマニフェストを保存し、PVC がまだ Terminating のうちに PV を予約します。
    action: reserve-pv
  - en: >-
      Delete each pod that uses the PVC. To keep using the data, wait until the PVC is gone, and
      create it again with the same name and spec, but without its pv.kubernetes.io annotations.
    ja: PVC を使う Pod をそれぞれ削除します。データを使い続けるには、PVC がなくなるのを待ってから、pv.kubernetes.io のアノテーションを除き、同じ名前と spec で作成し直します。
    risky: true
    action: delete-pod
risk:
  en: >-
    Unless the PV is set to Retain, deleting the pod can delete the data. Never remove the
    protection finalizers, which guard a volume in use.
  ja: PV が Retain でないと、Pod の削除によってデータが削除されるおそれがあります。使用中のボリュームを守る保護用のファイナライザーは、決して外さないでください。
lesson: reclaim
sources:
  - https://kubernetes.io/docs/concepts/storage/persistent-volumes/#storage-object-in-use-protection
  - https://kubernetes.io/docs/tasks/administer-cluster/change-pv-reclaim-policy/
examples:
  - >-
    Status: Terminating (lasts 47m) Volume: pvc-1f0c Labels: <none> Annotations: <none> Finalizers:
    [kubernetes.io/pvc-protection]
  - >-
    0/3 nodes are available: persistentvolumeclaim "data" is being deleted.
near_misses:
  - >-
    persistentvolumeclaim "data" not found

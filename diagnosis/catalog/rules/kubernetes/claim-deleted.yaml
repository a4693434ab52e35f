title: 'Some resources are remaining: persistentvolumeclaims'
simulated: true
operation: delete
persistence: permanent
confidence: certain
patterns:
  - 'Some resources are remaining*persistentvolumeclaims'
  - 'NamespaceContentRemaining'
  - 'persistentvolumeclaim "*" deleted'
  - 'because it is being terminated'
  - 'helm.sh/resource-policy'
summary:
  en: >-
    The deletion of a namespace, or an upgrade, deletes a PVC. Its data is lost unless the PV's
    reclaim policy is Retain.
  ja: Namespace の削除またはアップグレードによって、PVC が削除されます。PV の回収ポリシーが Retain でなければ、データは失われます。
explanation:
  en: >-
    Deleting a namespace deletes all of its PVCs, and cannot be canceled. Helm deletes a PVC that an
    upgrade renames or no longer renders. Dynamically provisioned PVs have the Delete policy by
    default, so the disk is deleted as soon as the last pod and the PVC are gone.
  ja: Namespace を削除するとその PVC はすべて削除され、取り消せません。Helm は、アップグレードで名前が変わった PVC や生成されなくなった PVC を削除します。動的にプロビジョニングされた PV の回収ポリシーは既定で Delete なので、最後の Pod と PVC がなくなるとすぐにディスクが削除されます。
confirm:
  command: kubectl get pv
  en: Find the PVs whose CLAIM is affected and whose RECLAIM POLICY is Delete.
  ja: CLAIM が対象の PVC で、RECLAIM POLICY が Delete の PV を探します。
fix:
  en: Set each of those PVs to Retain now, before its PVC is gone.
  ja: PVC がなくなる前に、該当する PV をすぐに Retain にします。
  action: retain-pv
then:
  - en: Before a Helm upgrade, also tell Helm to keep the PVC.
    ja: Helm のアップグレード前であれば、PVC を残すよう Helm にも指示します。
    command: kubectl annotate pvc PVC_NAME -n NAMESPACE helm.sh/resource-policy=keep --overwrite
lesson: reclaim
sources:
  - https://kubernetes.io/docs/concepts/storage/persistent-volumes/#reclaiming
  - https://kubernetes.io/docs/tasks/administer-cluster/change-pv-reclaim-policy/
  - https://github.com/helm/helm/pull/7714
examples:
  - >-
    Some resources are remaining: persistentvolumeclaims. has 1 resource instances
  - >-
    persistentvolumeclaim "data" deleted
near_misses:
  - >-
    persistentvolumeclaim "data" not found

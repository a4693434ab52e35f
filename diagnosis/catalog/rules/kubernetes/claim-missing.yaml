title: persistentvolumeclaim "…" not found
simulated: true
operation: schedule
persistence: permanent
confidence: certain
patterns:
  - 'persistentvolumeclaim "*" not found'
  - 'persistentvolumeclaims "*" not found'
  - 'FailedScheduling'
summary:
  en: The pod references a PVC that does not exist in the pod's namespace.
  ja: Pod が参照している PVC が、Pod の Namespace に存在しません。
explanation:
  en: >-
    A pod can use only PVCs in its own namespace. The claimName may be misspelled, or the PVC may be
    in another namespace, not yet created, or deleted. If it was deleted and its PV was retained,
    that PV is Released and still holds the data.
  ja: Pod が使えるのは、同じ Namespace の PVC だけです。claimName が誤っているか、PVC が別の Namespace にあるか、未作成か、削除されています。削除された場合でも、PV が保持されていれば、その PV は Released の状態でデータを残しています。
confirm:
  command: kubectl get pvc,pv -A
  en: >-
    Look for a PVC with a similar name or in another namespace, and for a Released PV that belonged
    to this PVC.
  ja: 似た名前の PVC、別の Namespace の PVC、この PVC が使っていた Released の PV を探します。
fix:
  en: >-
    If the name is wrong, correct the pod's claimName. Otherwise, create the PVC with the SIZE that
    you need, such as 10Gi.
  ja: 名前が誤っていれば、Pod の claimName を修正します。そうでなければ、必要な SIZE (10Gi など) で PVC を作成します。
  by_hand: [create-volume]
  yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: PVC_NAME
      namespace: NAMESPACE
    spec:
      accessModes:
        - ReadWriteOnce
      resources:
        requests:
          storage: SIZE
risk:
  en: If the PVC existed before, look for its Released PV first.
  ja: 以前この PVC があった場合は、先に Released の PV を探してください。
lesson: volumes
sources:
  - https://kubernetes.io/docs/concepts/storage/persistent-volumes/
examples:
  - >-
    0/2 nodes are available: persistentvolumeclaim "vault" not found.
near_misses:
  - >-
    persistentvolumeclaim "data" is being deleted

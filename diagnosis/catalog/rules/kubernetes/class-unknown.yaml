title: storageclass.storage.k8s.io "…" not found
simulated: true
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'storageclass.storage.k8s.io "*" not found'
  - 'storageclass "*" not found'
  - 'ProvisioningFailed'
  - 'pod has unbound immediate PersistentVolumeClaims'
summary:
  en: The PVC requests a StorageClass that does not exist.
  ja: PVC が要求している StorageClass が存在しません。
explanation:
  en: >-
    StorageClass names differ between clusters, so a name copied from a chart or tutorial is often
    missing. Creating a StorageClass with that name also fixes the error. Static PVs need no
    StorageClass object: with a name such as manual, this message means that no PV matches the PVC,
    for example because the PV is too small.
  ja: StorageClass の名前はクラスターごとに異なるため、チャートやチュートリアルの名前は存在しないことがよくあります。その名前の StorageClass を作成しても解消します。静的な PV に StorageClass オブジェクトは不要です。manual などの名前でこのメッセージが出る場合は、容量不足などで PVC に一致する PV がありません。
confirm:
  command: kubectl get storageclass
  en: Compare the names with the PVC's storageClassName.
  ja: 表示された名前を PVC の storageClassName と比べます。
fix:
  en: >-
    Recreate the Pending PVC with an existing StorageClass, CLASS_NAME, because this field cannot be
    changed. If a StatefulSet or an operator manages the PVC, change its PVC template first.
  ja: このフィールドは変更できないため、既存の StorageClass (CLASS_NAME) を指定して Pending の PVC を再作成します。StatefulSet やオペレーターが管理する PVC では、先にその PVC テンプレートを変更します。
  by_hand: [recreate-pvc]
  yaml: |
    # PersistentVolumeClaim
    spec:
      storageClassName: CLASS_NAME
risk:
  en: >-
    Recreate only a PVC that is Pending. Before you delete a Bound one, set its PV to Retain, or its
    data can be deleted.
  ja: 再作成するのは Pending の PVC だけにしてください。Bound の PVC を削除する場合は、先に PV を Retain にしないとデータが削除されるおそれがあります。
lesson: pv-binding
sources:
  - https://kubernetes.io/docs/concepts/storage/persistent-volumes/#binding
examples:
  - >-
    storageclass.storage.k8s.io "standard" not found
  - >-
    0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.
near_misses:
  - >-
    no persistent volumes available for this claim and no storage class is set

title: persistentvolumes "…" already exists
operation: apply
persistence: unknown
confidence: certain
patterns:
  - 'persistentvolumeclaims "*" already exists'
  - 'persistentvolumes "*" already exists'
  - 'storageclasses.storage.k8s.io "*" already exists'
  - 'kind PersistentVolumeClaim with the name "*" already exists in the cluster'
unless:
  - 'object is being deleted'
  - 'could not restore'
  - 'velero'
summary:
  en: The PVC, PV or StorageClass cannot be created because one with the same name already exists.
  ja: 同じ名前のものがすでにあるため、PVC、PV、または StorageClass を作成できません。
explanation:
  en: >-
    The existing object is usually left over from a failed or uninstalled release, a Helm hook, or
    an earlier kubectl create. PVs and StorageClasses have no namespace, so two releases can also
    collide. If a controller logs this error once during a retry, no action is needed.
  ja: 多くは、失敗したリリースやアンインストール済みのリリース、Helm のフック、以前の kubectl create が残したものです。PV と StorageClass には Namespace がないため、2 つのリリースが衝突することもあります。コントローラーが再試行中に 1 回記録しただけなら、対処は不要です。
confirm:
  command: kubectl get pvc,pv,storageclass -A --show-labels
  en: Find the object in the error, and check its age and labels to see what created it.
  ja: エラー中のオブジェクトを探し、経過時間とラベルから作成元を確認します。
fix:
  en: >-
    Reuse the existing object through the chart's existingClaim value or kubectl apply, or give the
    new object a different name.
  ja: チャートの existingClaim や kubectl apply で既存のオブジェクトを再利用するか、新しいものに別の名前を付けます。
risk:
  en: >-
    Do not delete a Bound PVC or PV to free the name. With the Delete reclaim policy, that destroys
    the data.
  ja: 名前を空けるために Bound の PVC や PV を削除しないでください。回収ポリシーが Delete の場合、データが失われます。
sources:
  - https://github.com/helm/charts/issues/1472
  - https://github.com/helm/helm/issues/6031
examples:
  - >-
    Error: release web failed: persistentvolumes "data" already exists
near_misses:
  - >-
    jobs.batch "make-bucket" already exists

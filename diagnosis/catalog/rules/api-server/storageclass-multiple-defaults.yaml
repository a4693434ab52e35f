title: default StorageClasses were found
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'default StorageClasses were found'
summary:
  en: The PVC was rejected because more than one StorageClass is marked as the default.
  ja: 複数の StorageClass がデフォルトに指定されているため、PVC が拒否されました。
explanation:
  en: >-
    Before 1.26, Kubernetes refuses a PVC without storageClassName when there are several defaults.
    Later versions use the newest default. A driver's chart often adds a second one.
  ja: 1.26 より前の Kubernetes は、デフォルトが複数あると storageClassName のない PVC を拒否します。1.26 以降は最も新しいデフォルトを使います。ドライバーのチャートが 2 つ目のデフォルトを追加することがよくあります。
confirm:
  command: kubectl get storageclass
  en: Check whether more than one StorageClass is marked (default).
  ja: 複数の StorageClass に (default) が付いていないか確認します。
fix:
  en: >-
    Remove the default mark from all but one StorageClass. Replace EXTRA_CLASS with each of the
    others.
  ja: 1 つを残して StorageClass のデフォルト指定を外します。EXTRA_CLASS は、指定を外す StorageClass の名前に置き換えます。
  command: kubectl annotate storageclass EXTRA_CLASS storageclass.kubernetes.io/is-default-class=false --overwrite
sources:
  - https://github.com/kubernetes/kubernetes/issues/34549
  - https://github.com/pulumi/kubernetes-guides/issues/18
  - https://github.com/kubernetes/website/pull/48200
examples:
  - >-
    persistentvolumeclaims "data" is forbidden: Internal error occurred: 2 default StorageClasses
    were found
near_misses:
  - >-
    2 default snapshot classes were found

title: 'persistentvolumeclaims "…" is forbidden: exceeded quota'
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'persistentvolumeclaims "*" is forbidden: exceeded quota'
  - 'exceeded quota*requests.storage='
  - 'exceeded quota*persistentvolumeclaims='
summary:
  en: The PVC was rejected because it would exceed the namespace's storage ResourceQuota.
  ja: Namespace のストレージの ResourceQuota を超えるため、PVC が拒否されました。
explanation:
  en: >-
    A quota limits the number of PVCs or their total requests, overall or per StorageClass. Pending
    PVCs and those left by scaled-down StatefulSets count too.
  ja: クォータは、PVC の数や要求容量の合計を、全体または StorageClass ごとに制限します。Pending の PVC や、StatefulSet の縮小後に残った PVC も数えられます。
confirm:
  command: kubectl describe resourcequota -n NAMESPACE
  en: Check whether the Used value plus the new request exceeds the Hard limit.
  ja: Used に新しい要求を足すと Hard を超えることを確認します。
fix:
  en: >-
    As the cluster administrator, raise the limit. The error names the quota (QUOTA_NAME) after
    "exceeded quota", and the resource (RESOURCE) after "limited".
  ja: クラスター管理者の権限で上限を引き上げます。クォータ(QUOTA_NAME)はエラーの「exceeded quota」の後に、リソース(RESOURCE)は「limited」の後に示されています。
  command: kubectl patch resourcequota QUOTA_NAME -n NAMESPACE -p '{"spec":{"hard":{"RESOURCE":"NEW_LIMIT"}}}'
values:
  QUOTA_NAME: 'exceeded quota: *, requested'
  RESOURCE: 'limited: *='
sources:
  - https://github.com/redhat-developer/rh-che/pull/425
  - https://github.com/kubernetes/kubernetes/pull/34554
examples:
  - >-
    persistentvolumeclaims "data" is forbidden: exceeded quota: storage, requested:
    requests.storage=10Gi, used: requests.storage=95Gi, limited: requests.storage=100Gi
near_misses:
  - >-
    pods "web" is forbidden: exceeded quota: compute, requested: limits.cpu=2, used: limits.cpu=8,
    limited: limits.cpu=8

operation: provision
persistence: permanent
confidence: generic
patterns:
  - 'failed to provision volume*quota exceeded'
  - 'failed to provision volume*exceeded for quota'
  - 'failed to provision volume*Code: LimitExceeded'
  - 'failed to provision volume*error:LimitExceeded'
unless:
  - 'rate limit'
  - 'ratelimit'
  - 'rate_limit'
  - 'too many'
  - 'throttl'
  - 'larger than max'
overrides:
  - csi-capacity-exhausted
  - csi-quota-exceeded
  - csi-no-space
  - csi-credentials-rejected
  - csi-backend-not-found
  - csi-backend-server-error
  - csi-operation-unsupported
summary:
  en: >-
    Provisioning failed, likely because the account has reached a quota in the storage system.
  ja: プロビジョニングに失敗しました。アカウントがストレージシステムのクォータに達している可能性があります。
explanation:
  en: >-
    Storage providers limit the number or total size of the volumes in an account, project or
    region. This quota is separate from any Kubernetes ResourceQuota. Volumes that are no longer in
    use still count toward it.
  ja: ストレージのプロバイダーは、アカウント、プロジェクト、リージョンごとにボリュームの数や合計サイズを制限しています。このクォータは Kubernetes の ResourceQuota とは別のものです。使われなくなったボリュームも使用量に含まれます。
confirm:
  command: kubectl get pvc PVC_NAME -n NAMESPACE -o yaml
  en: >-
    Check the requested size in spec.resources.requests.storage, and compare it with what remains of
    the quota.
  ja: spec.resources.requests.storage の要求サイズを確認し、クォータの残りと比べます。
fix:
  en: >-
    Ask the provider or your storage administrator to raise the quota. Provisioning is retried
    automatically. Alternatively, if the quota limits the total size and some of it remains, use a
    new PVC that requests a smaller volume.
  ja: プロバイダーまたはストレージの管理者に、クォータの引き上げを依頼してください。プロビジョニングは自動的に再試行されます。合計サイズのクォータに残りがある場合は、より小さいボリュームを要求する新しい PVC を使うこともできます。
lesson: volumes
sources:
  - https://github.com/oracle/terraform-provider-oci/issues/204
  - https://github.com/container-storage-interface/spec/blob/e981e2a057ca10f4a7f81289c97a4e829fd69152/spec.md
examples:
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = ResourceExhausted desc =
    quota exceeded
  - >-
    Failed to provision volume with StorageClass "oci": Service error:LimitExceeded
near_misses:
  - >-
    persistentvolumeclaims "data" is forbidden: exceeded quota: storage

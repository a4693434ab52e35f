operation: provision
persistence: permanent
confidence: generic
patterns:
  - 'failed to get name and namespace template from params'
  - 'secrets specified in parameters'
  - 'failed to provision volume*invalid tokens:'
  - 'failed to provision volume*is not a valid secret name'
  - 'failed to provision volume*is not a valid namespace name'
unless:
  - 'failed to mount'
  - 'DataSource'
overrides:
  - csi-provision-invalid-parameter
summary:
  en: >-
    Provisioning failed, likely because the StorageClass parameters that refer to a Secret are
    incomplete or invalid.
  ja: プロビジョニングに失敗しました。Secret を参照する StorageClass のパラメーターが不足しているか、不正な可能性があります。
explanation:
  en: >-
    A StorageClass refers to a Secret with a pair of parameters, such as
    csi.storage.k8s.io/provisioner-secret-name and csi.storage.k8s.io/provisioner-secret-namespace.
    Both must be set and must resolve to valid names. A value can contain only the template
    variables that csi-provisioner supports for that parameter.
  ja: StorageClass は、csi.storage.k8s.io/provisioner-secret-name と csi.storage.k8s.io/provisioner-secret-namespace のような対のパラメーターで Secret を参照します。両方を設定し、有効な名前になるようにする必要があります。値に使えるテンプレート変数は、csi-provisioner がそのパラメーターで対応しているものだけです。
confirm:
  command: kubectl describe storageclass STORAGE_CLASS
  en: >-
    Under Parameters, check that each secret-name key has a matching secret-namespace key, and that
    both values are valid.
  ja: Parameters で、secret-name の各キーに対になる secret-namespace のキーがあり、どちらの値も有効であることを確認します。
fix:
  en: >-
    Save the StorageClass's manifest, and correct the Secret parameters. Then recreate the
    StorageClass under the same name, because parameters are immutable. Provisioning is retried
    automatically for Pending PVCs.
  ja: StorageClass のマニフェストを保存し、Secret のパラメーターを修正してください。パラメーターは変更できないため、同じ名前で StorageClass を再作成します。Pending の PVC のプロビジョニングは自動的に再試行されます。
risk:
  en: >-
    The fix below involves recreating the StorageClass. Existing volumes are not affected, but
    provisioning and expansion fail until the StorageClass exists again.
  ja: 以下の対処では StorageClass を再作成します。既存のボリュームには影響しませんが、StorageClass がない間はプロビジョニングと拡張に失敗します。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/external-provisioner/blob/0688604faa43ae14273cf71fbfde4f3534ec6b8c/pkg/controller/controller.go
examples:
  - >-
    failed to provision volume with StorageClass "fast": failed to get name and namespace template
    from params: either name and namespace for Provisioner secrets specified, Both must be specified
near_misses:
  - >-
    failed to provision volume with StorageClass "fast": error getting secret creds in namespace
    storage: secrets "creds" not found

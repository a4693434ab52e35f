title: failed to get name and namespace template from params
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
    Parameters are immutable, so recreate the StorageClass with a name and a namespace for each
    Secret, as in this pair.
  ja: パラメーターは変更できないため、次のように Secret ごとに名前と名前空間の両方を指定して、StorageClass を再作成します。
  yaml: |
    # StorageClass
    parameters:
      csi.storage.k8s.io/provisioner-secret-name: SECRET_NAME
      csi.storage.k8s.io/provisioner-secret-namespace: SECRET_NAMESPACE
risk:
  en: >-
    While you recreate the StorageClass, provisioning and expansion fail. Existing volumes are not
    affected.
  ja: StorageClass を再作成する間は、プロビジョニングと拡張が失敗します。既存のボリュームには影響しません。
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

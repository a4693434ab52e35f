operation: any-driver-call
persistence: unknown
confidence: generic
patterns:
  - '404 Not Found'
  - 'Resource not found'
  - 'ResourceNotFound'
  - 'itemNotFound'
  - 'could not be found'
  - 'NoSuchBucket'
  - 'bucket does not exist'
  - 'dataset does not exist'
  - 'pool not found'
  - 'provision volume*code = NotFound'
  - 'provision volume*not found'
  - 'provision volume*does not exist'
  - 'status code: 404'
  - 'StatusCode: 404'
  - 'StatusCode=404'
  - 'status code 404'
  - 'googleapi: Error 404'
  - 'but got 404'
unless:
  - 'Attach failed'
  - 'Detach failed'
  - 'ControllerPublish'
  - 'ControllerUnpublish'
  - 'DeleteVolume'
  - 'VolumeFailedDelete'
  - 'secret'
  - 'configmap'
  - '.k8s.io "'
  - 'node "'
  - 'nodes "'
  - 'persistentvolumeclaim "'
  - 'persistentvolumeclaims "'
  - 'DataSource'
  - 'accessibility requirements'
  - 'mount.nfs'
  - 'mount error('
summary:
  en: >-
    The storage API could not find a resource, likely because the configured volume type, zone,
    pool, account or endpoint does not exist.
  ja: ストレージ API がリソースを見つけられません。設定されたボリュームタイプ、ゾーン、プール、アカウント、エンドポイントのいずれかが存在しない可能性があります。
explanation:
  en: >-
    Kubernetes does not validate StorageClass parameters or the driver's configuration, so a typo or
    a value copied from another environment fails only when it is used. A wrong endpoint path or API
    version causes the same error. If the error names a volume, bucket or snapshot that used to
    exist, that resource may have been deleted outside Kubernetes.
  ja: Kubernetes は StorageClass のパラメーターやドライバーの設定を検証しないため、誤記や別の環境からコピーした値は、使われた時点で初めてエラーになります。エンドポイントのパスや API バージョンの誤りでも同じエラーになります。エラーが以前は存在したボリューム、バケット、スナップショットを指している場合は、Kubernetes の外で削除されたことが考えられます。
confirm:
  command: kubectl describe storageclass STORAGE_CLASS
  en: >-
    Check that each resource named in the StorageClass parameters exists in the storage system,
    using the driver's account and region.
  ja: ドライバーのアカウントとリージョンで、各パラメーターの値がストレージシステムにあるか確認します。
fix:
  en: >-
    Create the missing resource in the storage system, or recreate the StorageClass with the correct
    parameters, such as the volume type, availability zone or pool. Check the endpoint, API version,
    region and project in the driver's configuration.
  ja: 足りないものを作成するか、正しいタイプ、アベイラビリティゾーン、プールで StorageClass を再作成する。ドライバーの設定にあるエンドポイント、API バージョン、リージョン、プロジェクトも確認します。
risk:
  en: >-
    Changing the driver's region or project can make its existing volumes inaccessible. Recreating a
    deleted volume or bucket does not restore its data. While you recreate the StorageClass,
    provisioning and expansion fail.
  ja: ドライバーのリージョンやプロジェクトを変更すると、既存のボリュームを使えなくなることがあります。作成し直したボリュームやバケットは空です。StorageClass がない間はプロビジョニングと拡張に失敗します。
sources:
  - https://github.com/rancher/rancher/issues/14461
  - https://github.com/kubernetes/cloud-provider-openstack/issues/260
  - https://github.com/rook/rook/issues/8727
  - https://github.com/kubernetes/kubernetes/issues/54312
  - https://github.com/container-storage-interface/spec/blob/e981e2a057ca10f4a7f81289c97a4e829fd69152/spec.md
examples:
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Internal desc = 404 Not
    Found
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Internal desc = volume
    type fast could not be found
near_misses:
  - >-
    GET /index.html 404 Not Found
  - >-
    failed to provision volume with StorageClass "fast": storageclass.storage.k8s.io "fast" not
    found

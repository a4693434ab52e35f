title: failed to provision volume with StorageClass … 404 Not Found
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
    Note the resources that the parameters name, such as a volume type, zone or pool. Each must
    exist in the account and region that the driver uses.
  ja: ドライバーのアカウントとリージョンで、各パラメーターの値がストレージシステムにあるか確認します。
fix:
  en: >-
    If a StorageClass parameter names a resource that does not exist, create that resource in the
    storage system, or recreate the StorageClass with the correct value. If the parameters are
    correct, check the endpoint, API version, region and project in the driver's configuration.
  ja: StorageClass のパラメーターが存在しないリソースを指している場合は、ストレージシステムでそのリソースを作成するか、正しい値で StorageClass を再作成してください。パラメーターが正しい場合は、ドライバーの設定にあるエンドポイント、API バージョン、リージョン、プロジェクトを確認します。
risk:
  en: Changing the driver's region or project can make existing volumes inaccessible.
  ja: ドライバーのリージョンやプロジェクトを変更すると、既存のボリュームにアクセスできなくなることがあります。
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

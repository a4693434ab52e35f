title: 'grpc: received message larger than max'
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'grpc: received message larger than max'
context:
  - 'secrets store object'
  - 'secretproviderclass'
  - 'failed to process mount request'
  - 'failed to mount objects'
  - 'secrets-store.csi.k8s.io'
  - 'failed for volume "secrets-store'
unless:
  - 'istio'
  - 'etcdserver'
summary:
  en: >-
    The secrets mount failed because the objects exceed the Secrets Store CSI Driver's message size
    limit, 4 MiB by default.
  ja: シークレットのマウントに失敗しました。オブジェクトが Secrets Store CSI Driver のメッセージサイズの上限 (デフォルトは 4 MiB) を超えています。
explanation:
  en: The provider returns all objects of a SecretProviderClass in one gRPC response.
  ja: プロバイダーは、SecretProviderClass のすべてのオブジェクトを 1 つの gRPC レスポンスで返します。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: Check the FailedMount event, which shows the response size and the limit.
  ja: FailedMount イベントにサイズと上限が表示されます。
fix:
  en: >-
    Split the objects over several volumes, or raise --max-call-recv-msg-size and the memory limit
    of the driver's secrets-store container.
  ja: オブジェクトを複数のボリュームに分けるか、ドライバーの secrets-store コンテナの --max-call-recv-msg-size とメモリ上限を引き上げます。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/secrets-store-csi-driver/blob/0aad886f/docs/book/src/troubleshooting.md
examples:
  - >-
    failed to mount secrets store objects for pod default/app, err: rpc error: code =
    ResourceExhausted desc = grpc: received message larger than max (5012191 vs. 4194304)
near_misses:
  - >-
    ads terminated with error: grpc: received message larger than max (15012191 vs. 4194304)

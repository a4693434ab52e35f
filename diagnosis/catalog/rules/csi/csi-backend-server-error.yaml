title: failed to provision volume with StorageClass … Internal Server Error
operation: any-driver-call
persistence: unknown
confidence: generic
patterns:
  - 'Internal Server Error'
  - 'InternalServerError'
  - 'Service Unavailable'
  - 'ServiceUnavailable'
  - 'Bad Gateway'
  - 'Gateway Timeout'
  - 'An internal error has occurred'
  - 'Internal error occurred'
  - 'status code: 50'
  - 'StatusCode: 50'
  - 'StatusCode=50'
  - 'status code 50'
  - 'googleapi: Error 50'
  - 'but got 50'
unless:
  - 'failed to fetch token'
  - 'calling webhook'
summary:
  en: >-
    The storage API returned a server error, likely because the storage system is unhealthy,
    overloaded or under maintenance.
  ja: ストレージ API がサーバーエラーを返しました。ストレージシステムが異常、過負荷、またはメンテナンス中の可能性があります。
explanation:
  en: >-
    The request reached the API or a proxy in front of it, so the reason is in that system's log. A
    short outage clears with retries. If only this request keeps failing, a parameter may be invalid
    or the driver may not support the storage system's version.
  ja: リクエストは API かその手前のプロキシに届いているため、理由はそのシステムのログにあります。短い障害なら再試行で解消します。このリクエストだけが失敗し続ける場合は、パラメーターの誤りや、ドライバーがストレージシステムのバージョンに対応していないことが考えられます。
confirm:
  command: kubectl logs DRIVER_POD -n DRIVER_NAMESPACE --all-containers --tail=200
  en: >-
    Look for the full response and any request ID. Replace DRIVER_POD and DRIVER_NAMESPACE with the
    name and namespace of the driver's controller pod. For a mount error, use the node plugin pod
    instead.
  ja: マウントならドライバーのノードの Pod、それ以外ならコントローラーの Pod を指定します。応答の全文とリクエスト ID を控えます。
fix:
  en: >-
    Check the provider's status page, or the storage system's health and log, and fix the fault
    there. Kubernetes retries automatically. If the error persists, check the StorageClass
    parameters and driver version, and give the request ID to the provider.
  ja: プロバイダーのステータスページ、またはストレージシステムの状態とログを確認し、障害を解消します。Kubernetes は自動的に再試行します。続く場合は、StorageClass のパラメーターとドライバーのバージョンを確認し、リクエスト ID をプロバイダーに伝えます。
sources:
  - https://github.com/openebs/openebs/issues/3109
  - https://github.com/scaleway/scaleway-csi/blob/e2edd7abbd893c0fd53880851e4c1843d73d3d13/pkg/scaleway/errors.go
  - https://github.com/gophercloud/gophercloud/blob/95eea8e5ed9839839d38f189b4e4e39a55de2828/errors.go
examples:
  - >-
    failed to provision volume with StorageClass "fast": Internal Server Error
  - >-
    AttachVolume.Attach failed for volume "pvc-3f1a" : rpc error: code = Internal desc = 503 Service
    Unavailable
near_misses:
  - >-
    Readiness probe failed: HTTP probe failed with statuscode: 503

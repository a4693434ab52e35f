title: No suitable endpoint could be found in the service catalog
operation: provision
persistence: permanent
confidence: likely
patterns:
  - 'No suitable endpoint could be found in the service catalog'
context:
  - 'cinder'
  - 'provision volume'
  - 'GetOpenStackProvider'
unless:
  - 'load balancer'
  - 'exporter'
summary:
  en: >-
    The Cinder driver finds no API endpoint, likely because the region is wrong or the cloud lacks
    the Cinder API version that it needs.
  ja: Cinder のドライバーが API エンドポイントを見つけられません。リージョンが誤っているか、必要なバージョンの Cinder API がクラウドにない可能性があります。
explanation:
  en: >-
    The driver selects endpoints from Keystone's catalog by service type, region and interface. The
    CSI driver requires Cinder v3, whereas old in-tree plugins use v1 or v2.
  ja: ドライバーは、サービスの種類、リージョン、インターフェースで Keystone のカタログからエンドポイントを選びます。CSI ドライバーには Cinder v3 が必要ですが、古い in-tree プラグインは v1 または v2 を使います。
confirm:
  command: openstack catalog list
  en: >-
    Using the driver's credentials, check whether the catalog has compute and volumev3 endpoints in
    the configured region.
  ja: ドライバーの認証情報で実行します。設定したリージョンに compute と volumev3 のエンドポイントがあるか確認します。
fix:
  en: >-
    Correct region and os-endpoint-type in cloud.conf and restart the driver. If the endpoint is
    missing, ask the OpenStack administrator to register it, or use a driver version that supports
    the available API.
  ja: cloud.conf の region と os-endpoint-type を修正し、ドライバーを再起動します。エンドポイントがない場合は、OpenStack の管理者に登録を依頼するか、利用できる API に対応したバージョンのドライバーを使います。
lesson: volumes
sources:
  - https://github.com/kubernetes/cloud-provider-openstack/issues/2187
  - https://github.com/kubernetes/cloud-provider-openstack/issues/312
  - https://github.com/openshift/origin/issues/15979
  - https://github.com/kubernetes/kubernetes/issues/28527
examples:
  - >-
    failed to provision volume with StorageClass "csi-sc-cinderplugin": rpc error: code = Unknown
    desc = No suitable endpoint could be found in the service catalog.
near_misses:
  - >-
    service=dns error="No suitable endpoint could be found in the service catalog."

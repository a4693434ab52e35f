title: 'mountWithArgs: failed to open connection … could not find default credentials'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'SetUpBucket: Error in iterating through objects'
  - 'mountWithArgs*could not find default credentials'
  - 'Failed to fetch identity pool and identity provider details'
unless:
  - 'Error 403'
  - 'Error 404'
  - 'bucket doesn''t exist'
  - 'Error 400'
  - 'Error 401'
summary:
  en: >-
    gcsfuse cannot start, likely because Istio or a network policy blocks it from the metadata
    server or Cloud Storage.
  ja: gcsfuse を起動できません。Istio やネットワークポリシーが、メタデータサーバーまたは Cloud Storage への接続を妨げている可能性があります。
explanation:
  en: >-
    The sidecar uses the pod's network. If the sidecar starts before istio-proxy, its connections
    are refused. On a new node, the GKE metadata server may not be ready yet.
  ja: サイドカーは Pod のネットワークを使います。istio-proxy より先に起動すると、接続が拒否されます。新しいノードでは、GKE のメタデータサーバーの準備ができていないこともあります。
confirm:
  command: kubectl logs POD_NAME -n NAMESPACE -c gke-gcsfuse-sidecar
  en: Look for failed connections to 169.254.169.254 or storage.googleapis.com.
  ja: 169.254.169.254 や storage.googleapis.com への接続の失敗を探します。
fix:
  en: >-
    Allow egress to 169.254.169.254 and storage.googleapis.com, and restart the pod. With Istio, set
    holdApplicationUntilProxyStarts to true, and annotate the pod template with
    traffic.sidecar.istio.io/excludeOutboundIPRanges=169.254.169.254/32. If Istio's outbound traffic
    policy is REGISTRY_ONLY, also add a ServiceEntry for storage.googleapis.com.
  ja: 両方への egress を許可し、Pod を再起動します。Istio では holdApplicationUntilProxyStarts を設定し、Pod テンプレートにアノテーション traffic.sidecar.istio.io/excludeOutboundIPRanges=169.254.169.254/32 を付けます。REGISTRY_ONLY モードでは storage.googleapis.com の ServiceEntry も必要です。
  by_hand: [stop-pods]
lesson: volumes
sources:
  - https://github.com/GoogleCloudPlatform/gcs-fuse-csi-driver/blob/5fcdc04a02d23b051fe89eeaa72a8235a2d3869c/docs/istio.md
  - https://github.com/GoogleCloudPlatform/gcs-fuse-csi-driver/blob/5fcdc04a02d23b051fe89eeaa72a8235a2d3869c/docs/troubleshooting.md
  - https://github.com/GoogleCloudPlatform/gcs-fuse-csi-driver/issues/53
  - https://github.com/GoogleCloudPlatform/gcs-fuse-csi-driver/pull/1445
examples:
  - >-
    mountWithArgs: failed to open connection - getConnWithRetry: get token source:
    DefaultTokenSource: google: could not find default credentials.
near_misses:
  - >-
    google: could not find default credentials

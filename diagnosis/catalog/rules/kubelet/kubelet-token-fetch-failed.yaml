title: 'failed to fetch token: serviceaccounts "…" not found'
operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'for volume*failed to fetch token'
  - 'failed to fetch token: serviceaccounts "'
unless:
  - 'failed to sync configmap cache'
  - 'not registered'
summary:
  en: >-
    The kubelet cannot get the pod's service account token, likely because the ServiceAccount is
    missing or the API server denied the request.
  ja: ServiceAccount が存在しないか API サーバーが拒否したため、kubelet が Pod のサービスアカウントトークンを取得できない可能性があります。
explanation:
  en: >-
    If the message says "not found", the ServiceAccount was deleted after the pod was created. If it
    says "no relationship found", the error is usually temporary and follows a restart. A missing
    TokenRequest endpoint means that the API server lacks its token flags. A connection error means
    that the node cannot reach the API server.
  ja: >-
    "not found" は、Pod の作成後に ServiceAccount が削除されたことを示します。"no relationship found" は通常、再起動後の一時的なものです。TokenRequest のエンドポイントがない場合は API サーバーにトークン用のフラグがなく、接続エラーの場合はノードから API サーバーに到達できていません。
confirm:
  command: kubectl get serviceaccount -n NAMESPACE
  en: Check whether the pod's ServiceAccount is listed.
  ja: Pod の ServiceAccount が表示されるかを確認します。
fix:
  en: >-
    Create the missing ServiceAccount, or fix the node's connection to the API server. If
    TokenRequest is unavailable, set --service-account-issuer and --service-account-signing-key-file
    on kube-apiserver.
  ja: 足りない ServiceAccount を作成するか、ノードから API サーバーへの接続を修正します。TokenRequest を使えない場合は、kube-apiserver に --service-account-issuer と --service-account-signing-key-file を設定します。
risk:
  en: >-
    Changing kube-apiserver flags restarts the API server, and a mistake prevents it from starting.
    Replacing an existing service account issuer or signing key invalidates the tokens in use.
  ja: フラグを変更すると API サーバーが再起動し、誤りがあると起動しなくなります。既存の issuer や鍵を置き換えると、使用中のトークンが無効になります。
lesson: volumes
sources:
  - https://github.com/kubernetes/kubernetes/issues/87147
  - https://github.com/dapr/dapr/issues/6568
  - https://github.com/k3s-io/k3s/issues/4580
examples:
  - >-
    MountVolume.SetUp failed for volume "kube-api-access-lppj9" : failed to fetch token:
    serviceaccounts "app" not found
  - >-
    MountVolume.SetUp failed for volume "token" : failed to fetch token: the API server does not
    have TokenRequest endpoints enabled
near_misses:
  - >-
    Failed to pull image "app:1": failed to fetch token: 401 Unauthorized

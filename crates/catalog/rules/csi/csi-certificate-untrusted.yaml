operation: any-driver-call
persistence: unknown
confidence: generic
patterns:
  - 'x509: certificate'
  - 'x509: cannot validate'
  - 'x509: failed to load system roots'
  - 'failed to verify certificate'
  - 'certificate verify failed'
  - 'self signed certificate'
  - 'self-signed certificate'
  - 'certificate has expired'
  - 'unable to verify the first certificate'
  - 'authentication handshake failed'
  - 'first record does not look like a TLS handshake'
  - 'server gave HTTP response to HTTPS client'
unless:
  - 'failed to fetch token'
  - 'system:node:'
overrides:
  - csi-backend-unreachable
  - csi-credentials-rejected
  - csi-kubernetes-api-unreachable
  - csi-backend-not-found
  - csi-backend-server-error
  - csi-operation-unsupported
  - ceph-provision-stuck
  - ceph-provisioner-waiting
  - nfs-provision-timeout
  - topolvm-not-running
summary:
  en: >-
    The driver's TLS connection failed, likely because it does not trust the storage API's
    certificate.
  ja: ドライバーの TLS 接続に失敗しました。ストレージ API の証明書を信頼していない可能性があります。
explanation:
  en: >-
    The driver's container has its own CA bundle, so it rejects a self-signed certificate or a
    private CA even if the node trusts it. The certificate may also have expired or not include the
    endpoint's name. A handshake error can mean that the port serves plain HTTP or requires a client
    certificate.
  ja: ドライバーのコンテナは独自の CA バンドルを使うため、ノードが信頼していても、自己署名証明書やプライベート CA を拒否します。証明書が期限切れの場合や、エンドポイントの名前を含んでいない場合もあります。ハンドシェイクのエラーでは、ポートが平文の HTTP 用であるか、クライアント証明書が必要なことも考えられます。
confirm:
  command: kubectl logs DRIVER_POD -n DRIVER_NAMESPACE --all-containers --tail=200
  en: >-
    Check the reason after x509 or tls in the driver's log. Replace DRIVER_POD and DRIVER_NAMESPACE
    with the node plugin pod and its namespace for a mount error, or otherwise the controller pod.
  ja: マウントならドライバーのノードの Pod、それ以外ならコントローラーの Pod を指定します。x509 や tls に続く文から、問題の内容がわかります。
fix:
  en: >-
    Provide the CA certificate to the controller and node plugins through the driver's CA setting,
    or mount it under /etc/ssl/certs. Renew an expired certificate. Use the right scheme and port,
    and a hostname that the certificate includes.
  ja: ドライバーの CA の設定を使うか、/etc/ssl/certs の下にマウントして、コントローラープラグインとノードプラグインに CA 証明書を渡す。期限切れの証明書は更新します。エンドポイントには、正しいスキームとポート、証明書に含まれる名前を使います。
risk:
  en: >-
    Changing the driver can restart its node plugin, which breaks existing mounts if it uses FUSE.
    Do not turn off certificate verification as a workaround, because that exposes the driver's
    credentials.
  ja: ドライバーを変更するとノードプラグインが再起動し、FUSE を使う場合は既存のマウントが切断されることがあります。ドライバーの認証情報が漏れるおそれがあるため、回避策として証明書の検証を無効にしないでください。
sources:
  - https://github.com/yandex-cloud/k8s-csi-s3/issues/120
  - https://github.com/datashim-io/datashim/issues/398
examples:
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Unknown desc = failed to
    check if bucket pvc-3f1a exists: Get "https://192.0.2.10:9000/pvc-3f1a/?location=": x509:
    certificate signed by unknown authority
  - >-
    AttachVolume.Attach failed for volume "pvc-3f1a" : rpc error: code = Internal desc = Post
    "https://192.0.2.10/api": x509: certificate has expired or is not yet valid
near_misses:
  - >-
    Failed to pull image "app:1": x509: certificate signed by unknown authority

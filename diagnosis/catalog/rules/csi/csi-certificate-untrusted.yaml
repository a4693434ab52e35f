title: 'x509: certificate signed by unknown authority'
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
  - csi-permission-denied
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
    Give the CA certificate to the controller and node plugins through the driver's CA setting, or
    mount it under /etc/ssl/certs. If the message says that the certificate has expired or is for
    another name, reissue it.
  ja: ドライバーの CA の設定を使うか、/etc/ssl/certs の下にマウントして、コントローラープラグインとノードプラグインに CA 証明書を渡します。期限切れや名前の不一致を示すメッセージの場合は、証明書を再発行します。
risk:
  en: >-
    Do not turn off verification, which exposes the driver's credentials. Restarting a node plugin
    that uses FUSE breaks its mounts.
  ja: ドライバーの認証情報が漏れるため、検証を無効にしないでください。FUSE を使うノードプラグインを再起動すると、マウントが切断されます。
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
causes:
  - id: cinder-ca-certificate
    driver: cinder
    title: 'Failed to GetOpenStackProvider: failed to read and parse … certificate'
    operation: start-driver
    persistence: permanent
    confidence: certain
    patterns:
      - 'Failed to GetOpenStackProvider*x509: certificate signed by unknown authority'
      - 'Failed to GetOpenStackProvider*failed to read and parse*certificate'
      - '/v3/auth/tokens*x509: certificate signed by unknown authority'
    context:
      - 'GetOpenStackProvider'
      - 'cinder'
    summary:
      en: >-
        The Cinder CSI driver cannot connect to OpenStack because it does not have the API's CA
        certificate.
      ja: Cinder CSI ドライバーに API の CA 証明書がないため、OpenStack に接続できません。
    confirm:
      command: kubectl describe pod DRIVER_POD -n kube-system
      en: >-
        Check whether the cinder-csi-plugin container has a mount that contains the ca-file path.
        Replace DRIVER_POD with the failing Cinder CSI pod.
      ja: 失敗している Cinder CSI の Pod を指定します。cinder-csi-plugin コンテナに、ca-file のパスを含むマウントがあるか確認します。
    fix:
      en: >-
        Mount the CA certificate in PEM format in both plugins, set ca-file under [Global] to that
        path, and restart the pods.
      ja: PEM 形式の CA 証明書を両方のプラグインにマウントし、[Global] の ca-file にそのパスを設定して Pod を再起動します。
      by_hand: [stop-pods]
    sources:
      - https://github.com/kubernetes/cloud-provider-openstack/issues/1119
      - https://github.com/kubernetes/cloud-provider-openstack/issues/499
      - https://github.com/kubernetes-sigs/kubespray/issues/5978
      - https://github.com/kubernetes/cloud-provider-openstack/blob/c453fb7c9/docs/cinder-csi-plugin/using-cinder-csi-plugin.md
    examples:
      - >-
        Failed to GetOpenStackProvider: failed to read and parse /etc/ca.pem certificate: open
        /etc/ca.pem: no such file or directory
    near_misses:
      - >-
        Failed to pull image "registry.example.com/cinder-csi-plugin": x509: certificate signed by
        unknown authority
  - id: secrets-store-vault-tls
    driver: secrets-store
    title: 'error making mount request…x509: certificate signed by unknown authority'
    operation: mount
    persistence: permanent
    confidence: likely
    patterns:
      - 'error making mount request*x509: certificate'
    confirm:
      command: kubectl get secretproviderclass -n NAMESPACE -o yaml
      en: Check vaultAddress and vaultCACertPath against the x509 error.
      ja: vaultAddress と vaultCACertPath を x509 のエラーと照合します。
    fix:
      en: >-
        Mount the CA certificate in the provider's pods and set vaultCACertPath to its path. Use a
        host name that Vault's certificate covers. If the certificate has expired, renew it.
      ja: プロバイダーの Pod に CA 証明書をマウントし、vaultCACertPath に指定します。ホスト名には証明書に含まれるものを使います。期限切れの証明書は更新します。
    sources:
      - https://github.com/hashicorp/vault-csi-provider/issues/87
      - https://github.com/kubernetes-sigs/secrets-store-csi-driver/issues/1103
    examples:
      - >-
        MountVolume.SetUp failed for volume "secrets" : rpc error: code = Unknown desc = failed to
        mount secrets store objects for pod default/web, err: error making mount request: failed to
        login: Post "https://vault:8200/v1/auth/kubernetes/login": x509: certificate signed by
        unknown authority
    near_misses:
      - >-
        error making mount request: failed to login: Code: 403. Errors: * permission denied

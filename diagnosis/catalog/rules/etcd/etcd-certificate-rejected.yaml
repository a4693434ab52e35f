title: 'rejected connection…remote error: tls: bad certificate'
operation: etcd
persistence: unknown
confidence: likely
patterns:
  - 'rejected connection*tls: bad certificate'
  - 'rejected connection*does not match any of DNSNames'
  - 'rejected connection*x509: '
  - 'health check for peer*x509:'
  - 'prober detected unhealthy status*x509:'
  - ':2379*certificate has expired or is not yet valid'
  - ':2380*certificate has expired or is not yet valid'
context:
  - 'etcd'
  - 'embed: '
  - 'embed/config'
  - 'rafthttp'
  - ':2379'
  - ':2380'
overrides:
  - etcd-peer-unreachable
  - etcd-no-leader
summary:
  en: >-
    A TLS connection to etcd failed, likely because a certificate has expired, lacks the right
    address or has the wrong CA.
  ja: etcd への TLS 接続に失敗しました。証明書が期限切れか、正しいアドレスを含まないか、CA が異なる可能性があります。
explanation:
  en: >-
    kubeadm, k3s and RKE2 issue certificates for one year. A changed IP address, certificates copied
    from another node, a regenerated CA or a wrong clock also make verification fail.
  ja: kubeadm、k3s、RKE2 が発行する証明書の有効期間は 1 年です。IP アドレスの変更、別のノードからの証明書のコピー、CA の再生成、時計のずれでも検証に失敗します。
confirm:
  command: openssl x509 -noout -text -in /etc/kubernetes/pki/etcd/peer.crt
  en: >-
    On both hosts, check the certificate's validity, issuer and subject alternative names. Repeat
    for server.crt and the client's certificate. The paths differ if you do not use kubeadm.
  ja: 両方のホストで、server.crt とクライアントの証明書についても実行します。kubeadm 以外ではパスが異なります。有効期間、発行者、サブジェクト代替名を確認します。
fix:
  en: >-
    Check the clock, and back up the certificates. k3s and RKE2 renew expired ones when you restart
    them.
  ja: 時刻を確認し、証明書をバックアップします。k3s と RKE2 は、再起動時に期限切れの証明書を更新します。
  command: date +/etc/kubernetes/pki.bak-%s | xargs cp -a /etc/kubernetes/pki
then:
  - en: >-
      With kubeadm, renew the certificates on each control plane node. Restart its control plane
      pods by moving their manifests out of /etc/kubernetes/manifests for 20 seconds. If an address
      or the CA is wrong, reissue the certificate from the existing etcd CA instead.
    ja: kubeadm では、各コントロールプレーンノードで証明書を更新します。マニフェストを /etc/kubernetes/manifests の外に 20 秒間移して、コントロールプレーンの Pod を再起動します。アドレスや CA が誤っている場合は、代わりに既存の etcd CA から証明書を再発行します。
    command: kubeadm certs renew all
risk:
  en: Keep the CA unchanged, and restart one member at a time to keep quorum.
  ja: CA は変更せず、クォーラムを保つためにメンバーは 1 台ずつ再起動してください。
lesson: quorum
sources:
  - https://github.com/etcd-io/etcd/issues/15949
  - https://github.com/etcd-io/etcd/issues/8268
  - https://github.com/etcd-io/etcd/issues/14324
  - https://github.com/etcd-io/etcd/issues/15740
  - https://kubernetes.io/docs/reference/setup-tools/kubeadm/generated/kubeadm_certs/kubeadm_certs_renew_all
examples:
  - >-
    {"level":"warn","caller":"embed/config_logging.go:169","msg":"rejected
    connection","remote-addr":"10.0.0.12:39334","error":"remote error: tls: bad certificate"}
  - >-
    embed: rejected connection from "10.0.0.12:41464" (error "tls: failed to verify client's
    certificate: x509: certificate has expired or is not yet valid", ServerName "")
near_misses:
  - >-
    embed: rejected connection from "127.0.0.1:43020" (error "EOF", ServerName "")
  - >-
    Get "https://registry.example.com/v2/": x509: certificate has expired or is not yet valid

operation: start-driver
persistence: unknown
confidence: likely
patterns:
  - '/sdk*x509: certificate'
  - '/sdk*x509: cannot validate'
  - '/sdk": dial tcp'
  - '/sdk: dial tcp'
context:
  - 'vsphere-csi'
  - 'csi.vsphere'
  - 'vsphere-volume'
  - 'failed to init controller'
  - 'virtualcenter.go'
  - 'failed to connect to Virtual Center'
  - 'provision volume'
  - 'AttachVolume'
unless:
  - 'opentelemetry'
summary:
  en: >-
    The vSphere driver cannot connect to vCenter, likely because it cannot reach the host or does
    not trust vCenter's certificate.
  ja: vSphere のドライバーが vCenter に接続できません。ホストに到達できないか、vCenter の証明書を信頼していない可能性があります。
explanation:
  en: >-
    An x509 error means that the certificate is self-signed, was renewed or does not cover the
    configured address. If the message says "dial tcp", DNS, a firewall or a wrong address blocks
    the connection from the controller's pod.
  ja: x509 エラーは、証明書が自己署名であるか、更新されたか、設定したアドレスを含んでいないことを示します。"dial tcp" は、DNS、ファイアウォール、アドレスの誤りのため、コントローラーの Pod から接続できないことを示します。
confirm:
  command: kubectl logs -n vmware-system-csi -l app=vsphere-csi-controller -c vsphere-csi-controller --tail=100
  en: >-
    Check the controller's log for the error that follows the /sdk URL.
  ja: /sdk の URL に続くエラーを確認します。
fix:
  en: >-
    For an x509 error, set thumbprint or a mounted ca-file in vsphere-config-secret, and use the
    host name in the certificate. Otherwise, fix the pod's DNS and allow port 443 to vCenter. Then
    restart vsphere-csi-controller.
  ja: x509 の場合は、vsphere-config-secret に thumbprint またはマウントした ca-file を設定し、証明書にあるホスト名を使う。それ以外の場合は、Pod の DNS を修正し、vCenter へのポート 443 を許可します。その後、vsphere-csi-controller を再起動します。
risk:
  en: >-
    Do not bypass a certificate error by setting insecure-flag in the driver's configuration,
    because that exposes the vCenter password to interception.
  ja: vCenter のパスワードを傍受されるおそれがあるため、ドライバーの設定の insecure-flag で証明書のエラーを回避しないでください。
sources:
  - https://github.com/kubernetes-sigs/cluster-api-provider-vsphere/issues/1162
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/2284
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/blob/bf8090256/pkg/common/config/types.go
examples:
  - >-
    failed to init controller. Error: Post https://vcenter.example.com:443/sdk: x509: certificate
    signed by unknown authority
near_misses:
  - >-
    govc: Post https://vcenter.example.com/sdk: x509: certificate signed by unknown authority

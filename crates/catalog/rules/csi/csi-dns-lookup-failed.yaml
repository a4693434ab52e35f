operation: any-driver-call
persistence: unknown
confidence: generic
patterns:
  - 'no such host'
  - 'server misbehaving'
  - 'dial tcp: lookup'
  - 'read udp*:53:'
  - 'lookup * on *:53:'
  - 'no answer from DNS server'
  - 'Temporary failure in name resolution'
  - 'Name or service not known'
  - 'No address associated with hostname'
  - 'could not resolve host'
  - 'getaddrinfo'
  - 'produced zero addresses'
unless:
  - 'failed to fetch token'
overrides:
  - csi-backend-unreachable
  - csi-kubernetes-api-unreachable
  - csi-credentials-rejected
  - csi-backend-not-found
  - csi-backend-server-error
  - csi-operation-unsupported
  - ceph-provision-stuck
  - ceph-provisioner-waiting
  - nfs-provision-timeout
  - topolvm-not-running
summary:
  en: >-
    The driver cannot resolve a host name, likely because its DNS server is unreachable or the name
    is wrong.
  ja: ドライバーがホスト名を解決できません。DNS サーバーに到達できないか、名前が誤っている可能性があります。
explanation:
  en: >-
    The name may belong to the storage service or the Kubernetes API server. "No such host" means
    that the name is wrong, or that a Service name was used from the host network, where node
    plugins and in-tree provisioners run. A timeout or refusal on port 53 means that DNS is down or
    blocked.
  ja: 対象は、ストレージサービスや Kubernetes の API サーバーの名前です。no such host は、名前の誤りか、ノードプラグインや in-tree プロビジョナーのようにホストネットワークから Service 名を使っていることを示します。ポート 53 のタイムアウトや拒否は、DNS の停止か遮断を示します。
confirm:
  command: nslookup HOST_NAME
  en: >-
    Check whether the name resolves on the node of the driver's pod. If it does, check CoreDNS and
    the pod's dnsPolicy. Replace HOST_NAME with the name in the error.
  ja: エラーにある名前を指定して、ドライバーの Pod のノードで実行します。解決できる場合は、CoreDNS と Pod の dnsPolicy を確認します。
fix:
  en: >-
    First check the name for typos. If it is a Service name, use the Service's IP address, or set
    dnsPolicy: ClusterFirstWithHostNet on the driver's hostNetwork pod. If the DNS server does not
    respond, check CoreDNS, the firewall rules for port 53 and the node's resolv.conf. After
    changing resolv.conf, restart the driver's pod.
  ja: >-
    まず名前に誤記がないか確認してください。Service 名の場合は、その IP アドレスを使うか、ドライバーの hostNetwork の Pod に dnsPolicy: ClusterFirstWithHostNet を設定します。DNS サーバーが応答しない場合は、CoreDNS、ポート 53 のファイアウォールルール、ノードの resolv.conf を確認します。resolv.conf を変更した後は、ドライバーの Pod を再起動します。
risk:
  en: >-
    If you restart the driver's node plugin pod or change its dnsPolicy, and the driver uses FUSE,
    the existing mounts on that node break.
  ja: FUSE を使うドライバーでは、ノードプラグインの Pod を再起動したり dnsPolicy を変更したりすると、そのノードの既存のマウントが切断されます。
sources:
  - https://github.com/kubernetes/kubernetes/issues/42306
  - https://github.com/golang/go/blob/01340f00f05968d6ddcf76b458d167eaae81f564/src/net/dnsclient_unix.go
examples:
  - >-
    failed to provision volume with StorageClass "fast": create volume error: error creating volume
    Post http://heketi.storage.svc.cluster.local:8080/volumes: dial tcp: lookup
    heketi.storage.svc.cluster.local: no such host
near_misses:
  - >-
    Failed to pull image "app:1": dial tcp: lookup registry.example.com: no such host

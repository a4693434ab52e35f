title: 'dial tcp 10.96.0.1:443: i/o timeout'
operation: any-driver-call
persistence: unknown
confidence: generic
patterns:
  - 'dial tcp 10.96.0.1:443'
  - '/api/v1/namespaces/*dial tcp'
  - '/api/v1/namespaces/*TLS handshake timeout'
  - '/api/v1/namespaces/*deadline exceeded'
  - '/api/v1/nodes*dial tcp'
  - '/api/v1/nodes*TLS handshake timeout'
  - '/api/v1/nodes*deadline exceeded'
  - '/apis/storage.k8s.io/*dial tcp'
  - '/apis/storage.k8s.io/*TLS handshake timeout'
  - '/apis/storage.k8s.io/*deadline exceeded'
  - 'could not get secret*dial tcp'
  - 'error getting secret*dial tcp'
  - 'etcdserver: request timed out'
  - 'etcdserver: leader changed'
  - 'the server is currently unable to handle the request'
  - 'the server was unable to return a response'
  - 'unable to load in-cluster configuration'
  - '/apis/secrets-store.csi.x-k8s.io/*dial tcp'
  - '/apis/secrets-store.csi.x-k8s.io/*write tcp'
unless:
  - 'failed to fetch token'
  - 'from API server'
overrides:
  - csi-backend-unreachable
  - csi-backend-not-found
  - csi-backend-server-error
  - csi-operation-unsupported
  - ceph-provision-stuck
  - ceph-provisioner-waiting
  - nfs-provision-timeout
  - topolvm-not-running
summary:
  en: >-
    The call failed, likely because the driver cannot reach the Kubernetes API server, rather than
    because of the storage.
  ja: 呼び出しに失敗しました。ストレージの問題ではなく、ドライバーが Kubernetes の API サーバーに到達できない可能性があります。
explanation:
  en: >-
    The driver and its sidecars read Secrets, nodes and volumes through the kubernetes Service. A
    broken CNI plugin or kube-proxy on their node, a NetworkPolicy, a firewall or a proxy can block
    that connection. The error is temporary if the control plane is restarting or overloaded.
  ja: ドライバーとサイドカーは、kubernetes Service を通して Secret、ノード、ボリュームを読み取ります。そのノードの CNI プラグインや kube-proxy の障害、NetworkPolicy、ファイアウォール、プロキシによって、接続できなくなることがあります。コントロールプレーンの再起動や過負荷が原因なら、エラーは一時的です。
confirm:
  command: kubectl get pods -n kube-system -o wide
  en: >-
    Check kube-proxy and the network plugin on the node of the driver's pod, and whether the API
    server has restarted.
  ja: ドライバーの Pod のノードにある kube-proxy とネットワークプラグインの状態、および API サーバーの再起動の有無を確認します。
fix:
  en: >-
    Get kube-proxy and the CNI plugin working on the node of the driver's pod. Allow traffic from
    the driver to the API server in firewalls and NetworkPolicies. If the driver uses a proxy, add
    the Service IP range to NO_PROXY.
  ja: そのノードの kube-proxy と CNI プラグインを正常に動かします。ファイアウォールと NetworkPolicy で、ドライバーから API サーバーへの通信を許可します。ドライバーがプロキシを使う場合は、Service の IP 範囲を NO_PROXY に追加します。
sources:
  - https://github.com/kubernetes-csi/csi-driver-smb/issues/373
  - https://github.com/kubernetes-retired/external-storage/issues/626
  - https://github.com/kubernetes-sigs/blob-csi-driver/issues/745
  - https://github.com/kubernetes-csi/external-provisioner/blob/0688604faa43ae14273cf71fbfde4f3534ec6b8c/vendor/k8s.io/apimachinery/pkg/api/errors/errors.go
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/issues/326
examples:
  - >-
    MountVolume.SetUp failed for volume "pvc-3f1a" : rpc error: code = Internal desc = could not get
    secret(creds): Get "https://10.96.0.1:443/api/v1/namespaces/app/secrets/creds": dial tcp
    10.96.0.1:443: i/o timeout
  - >-
    MountVolume.SetUp failed for volume "secrets" : rpc error: code = Unknown desc = failed to get
    secretproviderclass default/app, error: Get
    https://10.0.0.1:443/apis/secrets-store.csi.x-k8s.io/v1alpha1/namespaces/default/secretproviderclasses/app:
    write tcp 172.17.0.1:58904->172.17.168.1:443: write: broken pipe
near_misses:
  - >-
    Get "https://10.96.0.1:443/api/v1/namespaces/app/pods": dial tcp 10.96.0.1:443: i/o timeout

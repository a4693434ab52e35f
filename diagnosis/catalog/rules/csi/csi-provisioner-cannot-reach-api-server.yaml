title: 'Error getting server version: … connection refused'
operation: start-driver
persistence: unknown
confidence: likely
patterns:
  - 'Error getting server version*dial tcp'
  - 'error retrieving resource lock*provisioner*dial tcp'
  - 'error retrieving resource lock*csi*dial tcp'
  - 'error retrieving resource lock*external-attacher*broken pipe'
context:
  - 'provisioner'
  - 'csi-'
  - 'external-attacher'
summary:
  en: >-
    The provisioner cannot work, likely because it cannot reach the Kubernetes API server from its
    pod.
  ja: プロビジョナーが動作できません。その Pod から Kubernetes API サーバーに到達できない可能性があります。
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
  - https://github.com/kubernetes-csi/csi-lib-utils/issues/66
examples:
  - >-
    F1102 11:20:34.772992 1 csi-provisioner.go:186] Error getting server version: Get
    "https://10.96.0.1:443/version?timeout=32s": dial tcp 10.96.0.1:443: connect: connection refused
  - >-
    error retrieving resource lock kube-system/external-attacher-leader-driver: Get
    https://localhost:443/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/external-attacher-leader-driver:
    write tcp [::1]:53540->[::1]:443: write: broken pipe
near_misses:
  - >-
    operator: Error getting server version: dial tcp 10.96.0.1:443: i/o timeout

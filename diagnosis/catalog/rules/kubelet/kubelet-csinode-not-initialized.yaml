title: Failed to initialize CSINode
operation: start-driver
persistence: unknown
confidence: likely
patterns:
  - 'Failed to initialize CSINode'
summary:
  en: >-
    The kubelet cannot initialize its CSINode object, likely because it cannot register with the API
    server.
  ja: kubelet が CSINode オブジェクトを初期化できません。API サーバーに登録できていない可能性があります。
explanation:
  en: >-
    The node stays NotReady until the CSINode is initialized, and no CSI driver is involved. The
    message can appear briefly at startup. If it persists, the Node object is missing, the kubelet's
    credentials are rejected, or the kubelet is newer than the API server.
  ja: 成功するまでノードは NotReady のままですが、CSI ドライバーは関係ありません。起動時に一時的に表示されることがあります。続く場合は、Node オブジェクトがないか、kubelet の認証情報が拒否されているか、kubelet が API サーバーより新しいことが原因です。
confirm:
  command: journalctl -u kubelet -n 200
  en: >-
    In the kubelet log on the node, read the text after "caused by" and any errors about registering
    the node.
  ja: ノードで実行します。「caused by」の後の内容と、ノードの登録に関するエラーを確認します。
fix:
  en: >-
    If the message says "not found" or "forbidden" for the node, correct the kubelet's node name,
    credentials or connection to the API server, then restart the kubelet. If it says "could not
    find the requested resource", use a kubelet that is no newer than the control plane.
  ja: ノードが not found や forbidden の場合は、kubelet のノード名、認証情報、API サーバーへの接続を修正して再起動します。「could not find the requested resource」の場合は、コントロールプレーンより新しくないバージョンの kubelet を使います。
risk:
  en: >-
    Changing the node name makes the kubelet register as a new node, which cannot use the old node's
    local PVs.
  ja: ノード名を変えると kubelet は新しいノードとして登録され、元のノードのローカル PV を使えなくなります。
sources:
  - https://github.com/kubernetes/kubernetes/issues/112711
  - https://github.com/kubernetes/kubernetes/issues/88859
  - https://github.com/kubernetes/kubernetes/pull/74835
  - https://github.com/snowdrop/k8s-infra/issues/177
examples:
  - >-
    Failed to initialize CSINode: error updating CSINode annotation: timed out waiting for the
    condition; caused by: nodes "worker-1" not found
near_misses:
  - >-
    Register new plugin with name: nfs.csi.k8s.io

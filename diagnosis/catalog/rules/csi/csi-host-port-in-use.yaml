title: 'listen tcp …:9808: bind: address already in use'
operation: start-driver
persistence: unknown
confidence: likely
patterns:
  - 'failed to start http server with error: listen tcp*address already in use'
  - 'failed to listen on address*listen tcp*address already in use'
context:
  - 'csi'
  - ':9808'
  - 'liveness-prometheus'
  - 'httpserver.go'
summary:
  en: >-
    A CSI driver container cannot start, likely because another process on the node uses its health
    or metrics port.
  ja: CSI ドライバーのコンテナが起動できません。ヘルスチェックやメトリクスのポートを、ノード上の別のプロセスが使っている可能性があります。
explanation:
  en: >-
    Many CSI pods use hostNetwork, so they share the node's ports. Two drivers may both default to a
    port such as 9808, or a driver's controller and node plugin may use the same port on one node.
  ja: 多くの CSI の Pod は hostNetwork を使うため、ノードのポートを共有します。2 つのドライバーがどちらも 9808 などの既定のポートを使う場合や、同じノードでコントローラーとノードプラグインが同じポートを使う場合に競合します。
confirm:
  command: lsof -nP -iTCP:PORT -sTCP:LISTEN
  en: >-
    As root on the node, check which process uses the port. Replace PORT with the port in the error.
  ja: PORT をエラー中のポートに置き換え、ノードで root として実行します。ポートを使っているプロセスが表示されます。
fix:
  en: >-
    Set an unused health or metrics port in the driver's Helm values or manifest, and use the same
    port in its livenessProbe.
  ja: ドライバーの Helm の値かマニフェストで、ヘルスチェックやメトリクスのポートを未使用のものに変更します。livenessProbe のポートも合わせます。
risk:
  en: Changing the port restarts the node plugin, which can break mounts that are served by FUSE.
  ja: ポートを変更するとノードプラグインが再起動し、FUSE を使うマウントが切断されることがあります。
sources:
  - https://github.com/openebs-archive/jiva-operator/issues/188
  - https://github.com/ceph/ceph-csi/issues/1902
  - https://github.com/ceph/ceph-csi-operator/issues/319
examples:
  - >-
    failed to start http server with error: listen tcp 0.0.0.0:9808: bind: address already in use
  - >-
    httpserver.go:24] failed to listen on address 10.0.0.5:8081: listen tcp 10.0.0.5:8081: bind:
    address already in use
near_misses:
  - >-
    listen tcp :8080: bind: address already in use

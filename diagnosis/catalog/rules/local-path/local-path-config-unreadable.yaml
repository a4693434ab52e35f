title: invalid empty flag … and it also does not exist at ConfigMap
operation: start-driver
persistence: unknown
confidence: likely
patterns:
  - 'invalid empty flag * and it also does not exist at ConfigMap'
summary:
  en: >-
    Local Path Provisioner cannot read its ConfigMap, likely because its RBAC rules or the ConfigMap
    do not match this installation.
  ja: Local Path Provisioner が ConfigMap を読み取れません。RBAC や ConfigMap がこのインストールに合っていない可能性があります。
explanation:
  en: >-
    The end of the message gives the cause. "forbidden" often means that a second copy was installed
    on k3s, which restores its own ClusterRoleBinding at every restart. Older ConfigMaps lack
    helperPod.yaml. A timeout means that the pod cannot reach the API server.
  ja: 原因はメッセージの末尾にあります。"forbidden" の多くは、k3s に 2 つ目のプロビジョナーをインストールした場合で、k3s は再起動のたびに自身の ClusterRoleBinding を元に戻します。古い ConfigMap には helperPod.yaml がありません。タイムアウトは、Pod が API サーバーに接続できないことを示します。
confirm:
  command: kubectl describe clusterrolebinding local-path-provisioner-bind
  en: >-
    Check that the ClusterRoleBinding's subject matches the failing pod's ServiceAccount and
    namespace.
  ja: subject が、失敗している Pod の ServiceAccount と Namespace であることを確認します。
fix:
  en: >-
    Apply the complete manifest for the image's version, including RBAC and the ConfigMap. On k3s,
    run only one provisioner: either use the bundled one, or start k3s with --disable local-storage
    and install your own. If the message reports a timeout, fix the pod network or firewall.
  ja: RBAC と ConfigMap を含め、イメージと同じバージョンのマニフェスト全体を適用します。k3s では、同梱のものか、--disable local-storage を指定して独自に入れたもののどちらか一方だけを動かします。タイムアウトの場合は、Pod ネットワークかファイアウォールを修正します。
risk:
  en: >-
    Applying the provisioner's manifest overwrites custom paths in the ConfigMap, so save the
    ConfigMap first. Starting k3s with --disable local-storage also removes the bundled local-path
    StorageClass.
  ja: マニフェストを適用すると ConfigMap の独自のパス設定が上書きされるため、先に保存してください。--disable local-storage を指定すると、同梱の local-path StorageClass も削除されます。
sources:
  - https://github.com/rancher/local-path-provisioner/blob/9fa2a62eda441935d28b1d597aa5a3c665481d65/main.go
  - https://github.com/rancher/local-path-provisioner/issues/330
  - https://github.com/k3s-io/k3s/issues/4727
examples:
  - >-
    Error starting daemon: invalid empty flag helper-pod-file and it also does not exist at
    ConfigMap local-path-storage/local-path-config with err: configmaps "local-path-config" is
    forbidden
near_misses:
  - >-
    invalid empty flag namespace

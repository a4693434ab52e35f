title: hostPath volume … is accessed in write mode; disallowed in Autopilot
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'autogke-no-write-mode-hostpath'
  - 'hostPath volume*allowed in Autopilot'
summary:
  en: >-
    GKE Autopilot rejected the workload because it uses a hostPath volume that Autopilot does not
    allow.
  ja: Autopilot で許可されていない hostPath ボリュームを使っているため、GKE Autopilot がワークロードを拒否しました。
explanation:
  en: >-
    Autopilot allows a hostPath volume only if it is under /var/log and is mounted read-only. Log
    collectors, monitoring agents and storage operators often need more access.
  ja: Autopilot では、hostPath ボリュームは /var/log 以下の読み取り専用のものに限られます。ログコレクター、監視エージェント、ストレージのオペレーターは、この制限に該当することがよくあります。
confirm:
  command: grep -n -B 1 -A 2 hostPath MANIFEST_FILE
  en: >-
    List the workload's hostPath volumes. Replace MANIFEST_FILE with the rejected manifest. For a
    Helm chart, use a file that contains the output of helm template.
  ja: ワークロードの hostPath ボリュームを一覧します。MANIFEST_FILE には拒否されたマニフェストを指定します。Helm チャートでは、helm template の出力を保存したファイルを使います。
fix:
  en: >-
    Remove the rejected hostPath volumes, or replace them with a PVC or emptyDir. Also remove any
    other settings that the error rejects, such as hostPort, hostPID or hostNetwork. If you use a
    Helm chart, check whether it has settings for Autopilot. If the workload needs this access to
    the host, run it on a GKE Standard cluster.
  ja: 拒否された hostPath ボリュームを取り除くか、PVC や emptyDir に置き換えます。hostPort、hostPID、hostNetwork など、ほかにも拒否された設定があれば取り除きます。Helm チャートを使っている場合は、Autopilot 用の設定がないか確認します。ホストへのこうしたアクセスが必要なワークロードは、GKE Standard クラスターで実行します。
risk:
  en: >-
    If you switch to an emptyDir, its data is deleted with the pod. If you remove a hostPath volume,
    the workload can no longer read that path on the node.
  ja: emptyDir に切り替えると、そのデータは Pod とともに削除されます。hostPath ボリュームを取り除くと、ワークロードはノードのそのパスを読めなくなります。
sources:
  - https://github.com/SumoLogic/sumologic-kubernetes-collection/issues/3437
  - https://github.com/rook/rook/issues/9043
  - https://github.com/pixie-io/pixie/issues/278
  - https://github.com/cloudnative-pg/cloudnative-pg/issues/7709
examples:
  - >-
    Error: admission webhook "validation.gatekeeper.sh" denied the request: [denied by
    autogke-no-write-mode-hostpath] hostPath volume data in container agent is accessed in write
    mode; disallowed in Autopilot.
near_misses:
  - >-
    [denied by autogke-no-host-port] container agent specifies a host port; disallowed in Autopilot.

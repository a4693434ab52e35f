title: Autopilot only allows volume types
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'autopilot-volume-type-limitation'
  - 'Autopilot only allows volume types'
summary:
  en: >-
    GKE Autopilot rejected the workload because it uses a volume type that Autopilot does not allow.
  ja: Autopilot で許可されていない種類のボリュームを使っているため、GKE Autopilot がワークロードを拒否しました。
explanation:
  en: >-
    Autopilot clusters accept only a fixed set of volume types. The volume may have been added by a
    Helm chart or an operator.
  ja: Autopilot クラスターで使えるボリュームの種類は決まっています。このボリュームは、Helm チャートやオペレーターが追加したものかもしれません。
confirm:
  command: grep -n -A 20 volumes MANIFEST_FILE
  en: >-
    Find the volume of the rejected type. Replace MANIFEST_FILE with the workload's manifest. If an
    operator creates the workload, check the operator's custom resource instead.
  ja: 拒否された種類のボリュームを探します。MANIFEST_FILE にはワークロードのマニフェストを指定します。オペレーターがワークロードを作成している場合は、代わりにそのカスタムリソースを確認します。
fix:
  en: >-
    Remove the volume, or replace it with an allowed type such as a PVC or emptyDir. If the workload
    needs this volume type, run it on a GKE Standard cluster.
  ja: そのボリュームを取り除くか、PVC や emptyDir などの許可された種類に置き換えます。その種類が必要なワークロードは、GKE Standard クラスターで実行します。
risk:
  en: If you switch to an emptyDir, its data is deleted with the pod.
  ja: emptyDir に切り替えると、そのデータは Pod とともに削除されます。
sources:
  - https://github.com/cloudnative-pg/cloudnative-pg/issues/7709
examples:
  - >-
    Job init contains invalid volume type image; Autopilot only allows volume types: [configMap csi]
near_misses:
  - >-
    [denied by autogke-no-host-port] container agent specifies a host port; disallowed in Autopilot.

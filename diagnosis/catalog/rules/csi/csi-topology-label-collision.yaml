title: detected topology value collision
operation: start-driver
persistence: permanent
confidence: certain
patterns:
  - 'detected topology value collision'
summary:
  en: >-
    The CSI node plugin cannot register because the node already has its topology label with a
    different value.
  ja: ノードに値の異なるトポロジーラベルがすでにあるため、CSI ノードプラグインを登録できません。
explanation:
  en: >-
    The kubelet copies the driver's topology to node labels and refuses to overwrite them. An
    earlier installation may have left the label, the VM may have been recreated in another zone
    under the same name, or the driver may report a different host name.
  ja: kubelet はドライバーのトポロジーをノードのラベルにコピーしますが、既存の値は上書きしません。以前のインストールのラベルが残っている場合、VM が同じ名前で別のゾーンに再作成された場合、ドライバーが異なるホスト名を報告する場合に発生します。
confirm:
  command: kubectl get node NODE_NAME --show-labels
  en: Compare the label in the error with the value that the driver reported.
  ja: エラーに示されたラベルを、ドライバーが報告した値と比較します。
fix:
  en: >-
    If the label belongs to the driver and is outdated, remove it from the node and restart the node
    plugin's pod. If the label is correct or is kubernetes.io/hostname, keep it and correct the
    driver's zone or node name, or upgrade the driver.
  ja: ドライバー専用のラベルが古くなっている場合は、ノードから削除し、ノードプラグインの Pod を再起動します。ラベルが正しい場合や kubernetes.io/hostname の場合は、ラベルを残し、ドライバーのゾーンやノード名を修正するか、ドライバーをアップグレードします。
risk:
  en: >-
    Before you remove the node label, check whether existing PVs select its old value in
    nodeAffinity. Pods that use such PVs could no longer be scheduled on this node.
  ja: ノードのラベルを削除すると、既存の PV が nodeAffinity で古い値を指定している場合、その Pod はこのノードにスケジュールできなくなります。先に確認してください。
sources:
  - https://github.com/kubernetes-sigs/azuredisk-csi-driver/issues/1175
  - https://github.com/dell/csi-baremetal/issues/305
  - https://github.com/kubernetes-csi/node-driver-registrar/issues/205
examples:
  - >-
    Registration process failed with error: RegisterPlugin error -- plugin registration failed with
    err: error updating Node object with CSI driver node info: error updating node: timed out
    waiting for the condition; caused by: detected topology value collision: driver reported
    "topology.disk.csi.azure.com/zone":"eastus2-1" but existing label is
    "topology.disk.csi.azure.com/zone":""
near_misses:
  - >-
    Received NotifyRegistrationStatus call: &RegistrationStatus{PluginRegistered:true,Error:,}

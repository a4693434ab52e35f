title: CSI driver … only supports offline expansion
operation: expand
persistence: permanent
confidence: certain
patterns:
  - 'only supports offline expansion'
  - 'Only offline volume expansion is supported'
  - 'FailedPrecondition desc = volume is currently published on a node'
  - 'resizing is only supported for detached volumes'
summary:
  en: >-
    The volume was not expanded because it is in use and the driver supports only offline expansion.
  ja: ドライバーがオフライン拡張にしか対応しておらず、ボリュームが使用中のため、拡張されませんでした。
explanation:
  en: >-
    The resizer retries until no pod uses the volume. Restarting a pod is often too quick, because
    its replacement attaches the volume again.
  ja: リサイザーは、ボリュームを使う Pod がなくなるまで再試行します。Pod を再起動するだけでは、代わりの Pod がすぐにアタッチするため、間に合わないことがよくあります。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: Check which pods use the volume. They are listed under Used By.
  ja: Used By に、ボリュームを使っている Pod が表示されます。
fix:
  en: Scale the workload to zero. On Harvester, stop the VM and request the size again instead.
  ja: ワークロードを 0 にスケールします。Harvester では、代わりに VM を停止してサイズを要求し直します。
  action: stop-workload
then:
  - en: When the PV shows the new size, scale back to the previous number of replicas.
    ja: PV が新しいサイズになったら、元のレプリカ数に戻します。
    action: start-workload
risk:
  en: Scaling to zero stops every replica.
  ja: 0 にスケールすると、すべてのレプリカが停止します。
sources:
  - https://github.com/UpCloudLtd/upcloud-csi/pull/33
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/162
  - https://github.com/harvester/harvester/issues/2105
examples:
  - >-
    Unable to expand default/data because CSI driver csi.example.com only supports offline expansion
    and volume is currently in-use
  - >-
    admission webhook "validator.harvesterhci.io" denied the request: resizing is only supported for
    detached volumes. The volume is being used by VM default/test. Please stop the VM first.
near_misses:
  - >-
    Require file system resize of volume on node

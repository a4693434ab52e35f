title: 'failed to get target node: node … not found'
operation: provision
persistence: unknown
confidence: likely
patterns:
  - 'failed to get target node: node*not found'
summary:
  en: >-
    Provisioning failed, likely because the node that the scheduler selected for the PVC has been
    deleted.
  ja: スケジューラーが PVC 用に選んだノードが削除されたため、プロビジョニングに失敗した可能性があります。
explanation:
  en: >-
    With WaitForFirstConsumer, the PVC records its node in the volume.kubernetes.io/selected-node
    annotation. An autoscaler can remove that node before the volume exists, and a restored PVC can
    name a node of another cluster. Recent provisioners clear the annotation, but older ones retry
    forever.
  ja: WaitForFirstConsumer では、PVC の volume.kubernetes.io/selected-node アノテーションにノードが記録されます。ボリュームの作成前にオートスケーラーがそのノードを削除した場合や、復元した PVC が別のクラスターのノードを指している場合に発生します。新しいプロビジョナーはアノテーションを消しますが、古いものは再試行を続けます。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: >-
    Check that the PVC is Pending and that its selected-node annotation names a node that no longer
    exists.
  ja: PVC が Pending で、selected-node アノテーションが存在しないノードを指していることを確認します。
fix:
  en: Remove the annotation from the Pending PVC, so that the scheduler selects another node.
  ja: スケジューラーが別のノードを選ぶよう、Pending の PVC からアノテーションを外します。
  command: kubectl annotate pvc PVC_NAME -n NAMESPACE volume.kubernetes.io/selected-node-
lesson: volumes
sources:
  - https://github.com/aws/karpenter-provider-aws/issues/3108
  - https://github.com/kubernetes/kubernetes/issues/100485
  - https://github.com/kubernetes-sigs/sig-storage-lib-external-provisioner/pull/139
  - https://github.com/kubernetes-sigs/azuredisk-csi-driver/issues/1475
examples:
  - >-
    ProvisioningFailed: failed to get target node: node "worker-3" not found
near_misses:
  - >-
    Error getting node: node "worker-3" not found

title: persistentvolume … is still attached to node
operation: delete
persistence: unknown
confidence: certain
patterns:
  - 'persistentvolume*is still attached to node'
  - 'Error deleting EBS volume*is currently attached to'
summary:
  en: The volume has not been deleted yet because it is still attached to a node.
  ja: ボリュームがまだノードにアタッチされているため、削除されていません。
explanation:
  en: >-
    The provisioner waits until the PV has no VolumeAttachment. This normally takes seconds. It
    persists if the node cannot unmount the volume or the detach fails.
  ja: プロビジョナーは、PV の VolumeAttachment がなくなるまで待ちます。通常は数秒で終わりますが、ノードがアンマウントできない場合やデタッチが失敗する場合は続きます。
confirm:
  command: kubectl describe volumeattachment
  en: Find the PV's entry, and read its node and Detach Error.
  ja: PV の項目を探し、ノードと Detach Error を確認します。
fix:
  en: >-
    Wait for the detach. If it does not finish, fix the Detach Error or the unmount error in that
    node's kubelet log.
  ja: デタッチを待ちます。終わらない場合は、Detach Error か、そのノードの kubelet のログにあるアンマウントのエラーを解消します。
risk:
  en: >-
    Once the volume is detached, it is deleted with its data. To keep it, first set the PV's reclaim
    policy to Retain.
  ja: デタッチされると、ボリュームはデータごと削除されます。残したい場合は、先に PV の回収ポリシーを Retain にしてください。
lesson: reclaim
sources:
  - https://github.com/kubernetes-csi/external-provisioner/blob/0688604faa43ae14273cf71fbfde4f3534ec6b8c/pkg/controller/controller.go
  - https://github.com/kubernetes/kubernetes/issues/52906
  - https://github.com/kubernetes/kubernetes/issues/40220
examples:
  - >-
    Warning VolumeFailedDelete persistentvolume pvc-3f1a is still attached to node worker-1
  - >-
    Error deleting EBS volume "vol-0abc" since volume is currently attached to "i-0def"
near_misses:
  - >-
    persistentvolume "pvc-3f1a" deleted

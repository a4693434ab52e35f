title: 'volumeattachments.storage.k8s.io "…" is forbidden: … no relationship found between node'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'has GET error for volume attachment*no relationship found'
  - 'has GET error for volume attachment*not found'
  - 'cannot get resource "volumeattachments"*no relationship found'
overrides:
  - csi-sidecar-rbac-denied
summary:
  en: >-
    The mount failed, likely because the node's status lists the volume as attached but its
    VolumeAttachment is gone.
  ja: マウントに失敗しました。ノードの status ではアタッチ済みなのに、VolumeAttachment がなくなっている可能性があります。
explanation:
  en: >-
    The API server returns "forbidden" when a node reads a VolumeAttachment that does not exist, so
    this is not an RBAC problem. The error occurs after a node reboot, a manual deletion or a race
    with a detach, and can clear on retry.
  ja: 存在しない VolumeAttachment をノードが読むと API サーバーは forbidden を返すため、RBAC の問題ではありません。ノードの再起動、手動での削除、デタッチとの競合の後に起こり、再試行で解消することもあります。
confirm:
  command: kubectl get volumeattachment
  en: Check whether a VolumeAttachment exists for this PV on the pod's node.
  ja: Pod のノードに対して、この PV の項目があるか確認します。
fix:
  en: >-
    Wait a few minutes. If the error persists, scale the workload to zero, wait until the node's
    status.volumesAttached no longer lists the volume, and scale it up again. If the volume stays
    listed, restart kube-controller-manager.
  ja: 数分待ちます。エラーが残る場合は、ワークロードを 0 にスケールし、ノードの status.volumesAttached からボリュームが消えてから元に戻します。消えない場合は、kube-controller-manager を再起動します。
  by_hand: [stop-workload, start-workload]
risk:
  en: Scaling to zero stops the workload.
  ja: 0 にスケールするとワークロードが停止します。
lesson: volumes
sources:
  - https://github.com/openshift/microshift/blob/8e16b12fda5b1dccc41a6de48b3e356cc7d5048b/deps/github.com/openshift/kubernetes/pkg/volume/csi/csi_attacher.go
  - https://github.com/longhorn/longhorn/issues/4188
  - https://github.com/kubernetes/kubernetes/issues/120571
examples:
  - >-
    MountVolume.WaitForAttach failed for volume "pvc-1" : volume pvc-1 has GET error for volume
    attachment csi-0c40: volumeattachments.storage.k8s.io "csi-0c40" is forbidden: User
    "system:node:worker-1" cannot get resource "volumeattachments" in API group "storage.k8s.io" at
    the cluster scope: no relationship found between node 'worker-1' and this object
near_misses:
  - >-
    MountVolume.WaitForAttach succeeded for volume "pvc-1"

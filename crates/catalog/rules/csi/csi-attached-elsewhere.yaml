operation: attach
persistence: unknown
confidence: generic
fault: in-use-elsewhere
patterns:
  - 'Attach failed*already attached'
  - 'Attach failed*attached to another'
  - 'Attach failed*published to another'
  - 'failed to attach: rpc error*already attached'
  - 'failed to attach: rpc error*attached to another'
  - 'Node to be attached * is different from previous spec'
unless:
  - 'Multi-Attach'
  - 'attached to this volume'
overrides:
  - csi-backend-server-error
  - csi-resource-busy
  - csi-attach-timeout
summary:
  en: >-
    The attach failed, likely because the storage system still has the volume attached to another
    node.
  ja: ストレージシステム上でボリュームがまだ別のノードにアタッチされているため、アタッチに失敗した可能性があります。
explanation:
  en: >-
    The error clears by itself if the previous pod is still stopping. It persists if the old node is
    down, its detach failed, or the volume was attached outside Kubernetes. A stale attachment can
    remain in the storage system without a VolumeAttachment.
  ja: 以前の Pod が終了中であれば自然に解消します。古いノードが停止している場合、デタッチに失敗した場合、Kubernetes の外でアタッチされた場合は続きます。VolumeAttachment がなくても、ストレージシステムに古いアタッチが残っていることがあります。
confirm:
  command: kubectl get volumeattachment
  en: >-
    Check which nodes are listed for the PV, and compare them with the attachment in the storage
    system's console.
  ja: PV のノードを、ストレージシステムのコンソールにあるアタッチ先と比べます。
fix:
  en: >-
    Stop the pod that uses the volume on the other node, and wait a few minutes. If the attachment
    remains, detach the volume in the storage system.
  ja: 別のノードでボリュームを使っている Pod を停止し、数分待つ。アタッチが残る場合は、ストレージシステムでボリュームをデタッチします。
risk:
  en: >-
    Detaching a mounted volume can corrupt it. First make sure that the old node has unmounted it or
    is powered off.
  ja: マウント中のボリュームをデタッチすると、破損することがあります。先に、古いノードでアンマウント済みか、電源が切れていることを確認してください。
lesson: node-failure
sources:
  - https://github.com/container-storage-interface/spec/blob/e981e2a057ca10f4a7f81289c97a4e829fd69152/spec.md
  - https://github.com/scaleway/scaleway-csi/blob/e2edd7abbd893c0fd53880851e4c1843d73d3d13/pkg/driver/controller.go
  - https://github.com/hetznercloud/csi-driver/issues/41
  - https://github.com/kubernetes-csi/external-attacher/blob/e61060241a7b7315ce2bffbcdfad0a2bf5010d44/pkg/controller/csi_handler.go
  - https://github.com/longhorn/longhorn/issues/569
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-3f1a" : rpc error: code = FailedPrecondition desc =
    volume 7c1d already attached to another node 52be
  - >-
    AttachVolume.Attach failed for volume "pvc-3f1a" : rpc error: code = Internal desc = Status [500
    Internal Server Error]. Node to be attached worker-2 is different from previous spec worker-1
near_misses:
  - >-
    Multi-Attach error for volume "pvc-3f1a" Volume is already exclusively attached to one node

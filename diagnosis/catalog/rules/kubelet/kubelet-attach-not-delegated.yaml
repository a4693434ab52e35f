title: attaching volumes from the kubelet is not supported
operation: attach
persistence: permanent
confidence: likely
patterns:
  - 'attaching volumes from the kubelet is not supported'
  - 'detaching volumes from the kubelet is not supported'
  - '"system:node:*cannot create resource "volumeattachments"'
overrides:
  - csi-sidecar-rbac-denied
summary:
  en: >-
    The kubelet tried to attach or detach a CSI volume itself, likely because
    enableControllerAttachDetach is false.
  ja: kubelet が CSI ボリュームを自分でアタッチまたはデタッチしようとしました。enableControllerAttachDetach が false の可能性があります。
explanation:
  en: >-
    CSI volumes are attached by kube-controller-manager. Nodes that were set up for FlexVolume
    drivers often turn this off with --enable-controller-attach-detach=false.
  ja: CSI ボリュームのアタッチは kube-controller-manager が行います。FlexVolume ドライバー向けに構築したノードでは、--enable-controller-attach-detach=false でこれを無効にしていることがよくあります。
confirm:
  command: kubectl describe node NODE_NAME
  en: >-
    Check whether the node is missing the volumes.kubernetes.io/controller-managed-attach-detach
    annotation.
  ja: 該当するノードには、アノテーション volumes.kubernetes.io/controller-managed-attach-detach がありません。
fix:
  en: >-
    Drain the node. Set enableControllerAttachDetach: true in the kubelet configuration, or remove
    the --enable-controller-attach-detach=false flag. Then restart the kubelet and uncordon the
    node.
  ja: >-
    ノードを drain し、kubelet の設定で enableControllerAttachDetach: true にするか、--enable-controller-attach-detach=false フラグを外します。その後、kubelet を再起動してノードを uncordon します。
  by_hand: [drain-node]
risk:
  en: >-
    Draining the node restarts its pods. Setting enableControllerAttachDetach to true can break
    FlexVolume drivers that rely on the kubelet to attach volumes.
  ja: drain するとノード上の Pod が再起動します。kubelet によるアタッチを前提とする FlexVolume ドライバーは動かなくなることがあります。
lesson: volumes
sources:
  - https://github.com/openshift/microshift/blob/8e16b12fda5b1dccc41a6de48b3e356cc7d5048b/deps/github.com/openshift/kubernetes/pkg/volume/csi/csi_attacher.go
  - https://github.com/juicedata/juicefs-csi-driver/pull/98
  - https://github.com/red-hat-storage/ocs-operator/issues/453
examples:
  - >-
    AttachVolume.Attach failed for volume "data" : attaching volumes from the kubelet is not
    supported
  - >-
    attacher.Attach failed: volumeattachments.storage.k8s.io is forbidden: User
    "system:node:worker-1" cannot create resource "volumeattachments" in API group "storage.k8s.io"
    at the cluster scope
near_misses:
  - >-
    Setting node annotation to enable volume controller attach/detach

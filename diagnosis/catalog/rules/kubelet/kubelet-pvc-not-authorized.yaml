title: 'failed to fetch PVC from API server: … no relationship found between node'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'failed to fetch PV*no relationship found between node'
  - 'cannot get resource "persistentvolume*no relationship found between node'
overrides:
  - csi-sidecar-rbac-denied
summary:
  en: >-
    The kubelet cannot read the PVC or PV, likely because the API server has not linked it to a pod
    on this node yet.
  ja: kubelet が PVC または PV を読めません。API サーバーが、それをこのノードの Pod とまだ関連付けていない可能性があります。
explanation:
  en: >-
    A node may read only the volumes of its own pods. Under load, the Node authorizer can lag behind
    pod creation, and a retry then succeeds. If the error persists, the pod was deleted, the PV's
    claimRef does not refer to this PVC, or the kubelet's certificate is for another node.
  ja: ノードが読めるのは、自身の Pod のボリュームだけです。高負荷時は Node 認可が Pod の作成に遅れることがありますが、再試行で解消します。続く場合は、Pod が削除済みか、PV の claimRef がこの PVC を指していないか、kubelet の証明書が別のノード名になっています。
confirm:
  command: kubectl get pv
  en: >-
    Check that the PV's CLAIM is the pod's PVC, and that the node name in the error is the pod's
    node.
  ja: PV の CLAIM が Pod の PVC であること、エラー中のノード名が Pod のノードであることを確認します。
fix:
  en: >-
    Ignore the message if the pod starts or no longer exists. Otherwise, correct the PV's claimRef
    or the kubelet's node name, whichever does not match. Do not grant nodes wider RBAC permissions.
  ja: Pod が起動したか、すでに存在しないなら、このメッセージは無視します。それ以外の場合は、PV の claimRef と kubelet のノード名のうち、一致しないほうを修正します。ノードの RBAC 権限は広げないでください。
risk:
  en: >-
    Set the PV's reclaim policy to Retain before you edit its claimRef, or the volume's data can be
    deleted.
  ja: claimRef を編集する前に、PV の回収ポリシーを Retain にしてください。データが削除されるおそれがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes/kubernetes/issues/113429
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1992
  - https://github.com/kubernetes-sigs/kind/issues/3793
examples:
  - >-
    error processing PVC app/data: failed to fetch PVC from API server: persistentvolumeclaims
    "data" is forbidden: User "system:node:worker-1" cannot get resource "persistentvolumeclaims" in
    API group "" in the namespace "app": no relationship found between node 'worker-1' and this
    object
near_misses:
  - >-
    pods "web" is forbidden: no relationship found between node 'worker-1' and this object

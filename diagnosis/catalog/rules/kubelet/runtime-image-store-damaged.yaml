title: 'failed to create snapshot: missing parent "…" bucket: not found'
operation: start-container
persistence: permanent
confidence: likely
patterns:
  - 'failed to stat parent: stat*/snapshots/*no such file or directory'
  - 'failed to create snapshot: missing parent*not found'
  - 'failed to create prepare snapshot dir*no such file or directory'
summary:
  en: >-
    containerd's image store on the node is inconsistent, likely because of a power loss or files
    removed by hand.
  ja: ノード上の containerd のイメージストアに不整合があります。電源断か、ファイルの手動削除が原因の可能性があります。
explanation:
  en: >-
    containerd's metadata refers to an image layer that no longer exists on disk, so pulling the
    image again can also fail. The snapshots in the message are image layers and are unrelated to
    PVCs or VolumeSnapshots.
  ja: containerd のメタデータが、ディスク上に存在しないイメージレイヤーを参照しているため、イメージの再取得も失敗することがあります。ここでのスナップショットはイメージレイヤーのことで、PVC や VolumeSnapshot とは無関係です。
confirm:
  command: kubectl get pods -A -o wide --field-selector status.phase=Pending
  en: Check whether the failing pods are all on one node.
  ja: 失敗している Pod がすべて同じノードにあるかを確認します。
fix:
  en: >-
    Use crictl rmi to remove every image that shares the layer, and pull the images again. If that
    fails, drain the node, stop the kubelet and containerd, and move containerd's root directory
    aside. Then start both services and uncordon the node.
  ja: そのレイヤーを共有するすべてのイメージを crictl rmi で削除し、再取得します。それでも失敗する場合は、ノードを drain して kubelet と containerd を停止し、containerd のルートディレクトリを別の場所に移します。その後、両方を起動してノードを uncordon します。
  by_hand: [drain-node]
risk:
  en: >-
    Draining the node and resetting containerd stops the node's pods and deletes their emptyDir data
    and any locally loaded images. Do not modify /var/lib/kubelet.
  ja: ノードをドレインして containerd を初期化すると、ノードの Pod は停止し、その emptyDir のデータと、ローカルに読み込んだだけのイメージは失われます。/var/lib/kubelet は変更しないでください。
sources:
  - https://github.com/containerd/containerd/issues/3369
  - https://github.com/containerd/containerd/issues/3671
  - https://github.com/containerd/containerd/issues/7834
  - https://github.com/containerd/containerd/pull/11307
examples:
  - >-
    failed to create containerd container: failed to create snapshot: missing parent
    "k8s.io/9/sha256:e171" bucket: not found
near_misses:
  - >-
    Failed to pull image "app:1": not found

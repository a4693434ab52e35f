title: rbd image … is still being used
operation: mount
persistence: unknown
confidence: certain
fault: in-use-elsewhere
patterns:
  - 'rbd image *is still being used'
  - 'rbd: image *is locked by other nodes'
  - 'desc = rbd *is still being used'
  - 'rbd *csi-vol-*is still being used'
  - 'rbd kubernetes-dynamic-pvc-*is still being used'
  - 'image still has watchers'
  - 'image has watchers - not removing'
summary:
  en: >-
    The RBD image is unavailable because another Ceph client, usually the node where the pod last
    ran, still has it open.
  ja: Ceph クライアント(通常は Pod が以前動作していたノード)が RBD イメージを開いたままのため、マップや削除ができません。
explanation:
  en: >-
    An image that is open cannot be mapped on another node or deleted. The old pod may still be
    running, or its node may have failed to unmap the image. That node may also have lost contact
    with Kubernetes while staying connected to Ceph. Ceph does not release the image until about 30
    seconds after the client disconnects.
  ja: 開かれているイメージは、別のノードでマップすることも削除することもできません。古い Pod がまだ動作しているか、そのノードがアンマップに失敗したか、Kubernetes とは切断されたまま Ceph には接続している可能性があります。Ceph がイメージを解放するのは、クライアントの切断から約 30 秒後です。
confirm:
  command: rbd status IMAGE_SPEC
  en: >-
    In the Rook toolbox or on a Ceph host, check which client has the image open. The watcher's
    address identifies the node. Use the PV's pool and image (IMAGE_SPEC).
  ja: PV のプールとイメージ(IMAGE_SPEC)を指定して、Rook の toolbox か Ceph のホストで実行します。watcher のアドレスからノードがわかります。
fix:
  en: >-
    Stop the old pod, and wait a minute. If the image is still mapped on its node, unmount it there
    and unmap it.
  ja: 古い Pod を停止して 1 分ほど待ちます。そのノードにイメージがマップされたままなら、アンマウントしてからマップを解除します。
  by_hand: [stop-pods]
  command: rbd unmap IMAGE_SPEC
then:
  - en: >-
      If that node is unresponsive, power it off, and release its volumes as described in tsunagu
      explain node-dead. Keep the taint until it has restarted.
    ja: そのノードが応答しない場合は、電源を切ってから、tsunagu explain node-dead の手順でボリュームを解放します。ノードが再起動するまで taint は外さないでください。
values:
  IMAGE_SPEC: 'rbd image * is still being used'
risk:
  en: >-
    Tainting a running node can corrupt the filesystem. If the PV is being deleted, back it up
    first: unmapping completes the deletion.
  ja: 稼働中のノードに taint を付けると、ファイルシステムが破損することがあります。PV が削除中の場合は、マップの解除で削除が完了するため、先にバックアップしてください。
lesson: node-failure
sources:
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/internal/rbd/rbd_attach.go
  - https://github.com/rook/rook/issues/11201
  - https://github.com/kubernetes/kubernetes/issues/93385
  - https://github.com/rook/rook/issues/964
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Storage-Configuration/Block-Storage-RBD/block-storage.md
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/internal/rbd/controllerserver.go
  - https://github.com/rook/rook/issues/720
  - https://github.com/rook/rook/issues/2553
  - https://github.com/ceph/ceph/blob/005184df8d1dac86d31e8872ed3436c9b8aa53ad/doc/man/8/rbd.rst
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-df5f" : rpc error: code = Internal desc = rbd
    image replicapool/csi-vol-fe8ab815 is still being used
  - >-
    rpc error: code = Internal desc = rbd csi-vol-fe8ab815 is still being used
near_misses:
  - >-
    persistentvolumeclaim data is still being used by a pod

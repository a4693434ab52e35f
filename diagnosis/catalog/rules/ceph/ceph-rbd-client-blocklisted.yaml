title: 'rbd: map failed with error an error (exit status 108)'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'rbd: map failed with error an error (exit status 108)'
  - 'rbd: map failed: (108)'
  - 'rbd: rbd*result -108'
  - 'rados: ret=-108'
  - 'rbd: ret=-108'
overrides:
  - container-volume-io-error
summary:
  en: >-
    Ceph refuses the node's I/O, likely because its client was blocklisted after a network outage or
    node fencing.
  ja: Ceph がノードの I/O を拒否しています。ネットワーク障害やノードのフェンシングで、クライアントがブロックリストに登録された可能性があります。
explanation:
  en: >-
    Error 108 means that the client is blocklisted. This happens when another client takes over its
    image lock, or when a NetworkFence covers the node. A node's RBD mappings share one client, so
    all of them can fail.
  ja: エラー 108 は、クライアントがブロックリストに登録されていることを示します。別のクライアントがイメージのロックを奪った場合や、NetworkFence の対象になった場合に起きます。ノードの RBD のマッピングは 1 つのクライアントを共有するため、すべてが失敗することがあります。
confirm:
  command: ceph osd blocklist ls
  en: In the Rook toolbox, check whether the node's IP address is on the blocklist.
  ja: Rook のツールボックスで実行し、ノードの IP アドレスを探します。
fix:
  en: >-
    If the error comes from the provisioner, restart only that pod. Otherwise, drain the node, then
    power it off and on. Only after that, remove any out-of-service taint and, if the node's address
    is still on the blocklist, set its NetworkFence to Unfenced. Finally, uncordon the node.
  ja: エラーがプロビジョナーから出ている場合は、その Pod だけを再起動します。それ以外の場合は、ノードをドレインし、電源を切ってから入れ直します。その後で初めて out-of-service の Taint を外し、アドレスが登録されたままなら NetworkFence を Unfenced にします。最後にノードを uncordon します。
  by_hand: [drain-node]
risk:
  en: >-
    Unfencing the node or clearing the blocklist before you power-cycle the node lets stale writes
    corrupt volumes that moved elsewhere. Power-cycling discards unwritten data. If the node runs
    OSDs or a monitor, check ceph osd ok-to-stop and ceph mon ok-to-stop first.
  ja: 電源を入れ直す前にフェンシングやブロックリストを解除すると、古い書き込みがほかのノードに移ったボリュームを破損させます。未書き込みのデータは失われます。ノードで OSD やモニターが動いている場合は、先に ceph osd ok-to-stop と ceph mon ok-to-stop で確認してください。
sources:
  - https://github.com/ceph/ceph-csi/issues/5439
  - https://github.com/ceph/ceph-csi/issues/5316
  - https://github.com/red-hat-storage/ocs-ci/issues/13690
  - https://github.com/rook/rook/pull/12286
examples:
  - >-
    MapVolume.SetUpDevice failed for volume "pvc-3eb4" : rpc error: code = Internal desc = rbd: map
    failed with error an error (exit status 108) occurred while running rbd args
  - >-
    kernel: rbd: rbd2: write result -108
near_misses:
  - >-
    rbd: rbd2: capacity 1073741824 features 0x1

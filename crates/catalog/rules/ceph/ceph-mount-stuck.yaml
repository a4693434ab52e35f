operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'an operation with the given Volume ID 0001-*already exists'
  - 'MountVolume.MountDevice failed*deadline exceeded'
  - 'rbd: map failed: (110) Connection timed out'
  - 'rbd: map failed: (5) Input/output error'
  - 'mount error 110 = Connection timed out'
  - 'Timeout waiting for the command rbd to return'
  - 'rbd: map failed with error an error (exit status 110)'
  - 'Slow GRPC call /csi.v1.Node/NodeStageVolume'
context:
  - 'csi.ceph.com'
  - 'rook-ceph'
  - 'csi-rbdplugin'
  - 'csi-cephfsplugin'
  - 'Volume ID 0001-00'
  - 'rbd: map failed'
  - '-t ceph'
  - 'cephfs'
  - 'libceph'
  - 'the command rbd'
  - 'Req-ID: 0001-00'
  - 'Slow GRPC call'
unless:
  - 'failed to provision volume'
  - 'DeleteVolume'
  - 'deletion failed'
summary:
  en: >-
    A Ceph mount or other volume operation hangs, likely because the driver cannot reach the
    monitors or OSDs, or Ceph is unhealthy.
  ja: Ceph のマウントなどのボリューム操作が終わりません。ドライバーがモニターや OSD に接続できないか、Ceph が正常でない可能性があります。
explanation:
  en: >-
    A mount hangs when the node cannot reach Ceph, for example because of a firewall, changed
    monitor addresses or an old kernel. It also hangs when Ceph has inactive placement groups, slow
    operations or no available metadata server, or during a long filesystem check. The attempt then
    times out, or retries report that an operation already exists.
  ja: ファイアウォール、モニターのアドレスの変更、古いカーネルなどでノードが Ceph に接続できないと、マウントは応答しません。inactive なプレイスメントグループ、slow ops、メタデータサーバーの停止、時間のかかるファイルシステムチェックも原因になります。その結果、タイムアウトするか、再試行で操作がすでに存在すると報告されます。
confirm:
  command: dmesg -T | grep -iE 'ceph|rbd'
  en: >-
    As root on the pod's node, check the kernel log. Socket errors identify an unreachable monitor
    or OSD. A "feature set mismatch" error means that the kernel needs upgrading.
  ja: Pod のノードで root として実行します。ソケットエラーには、接続できないモニターや OSD が表示されます。"feature set mismatch" ならカーネルの更新が必要です。
fix:
  en: >-
    Fix any problem that ceph status reports, and allow TCP ports 3300, 6789 and 6800-7568 from the
    node to Ceph. If the mount is still stuck, restart the Ceph CSI node plugin pod on that node. As
    a last resort, drain and reboot the node.
  ja: ceph status が報告する問題を解消し、ノードから Ceph への TCP 3300、6789、6800-7568 を許可する。それでも進まなければ、そのノードの Ceph CSI ノードプラグイン Pod を再起動します。最後の手段として、ノードを drain して再起動します。
risk:
  en: >-
    If you restart the Ceph CSI node plugin, the node's ceph-fuse and rbd-nbd mounts break and any
    running fsck or mkfs is interrupted, so check for those first. If you reboot the node, its pods
    and OSDs stop.
  ja: プラグインを再起動すると、ノードの ceph-fuse と rbd-nbd のマウントが切れ、実行中の fsck や mkfs も中断されるため、先に確認してください。ノードを再起動すると、その Pod と OSD が停止します。
lesson: volumes
sources:
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Troubleshooting/ceph-csi-common-issues.md
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/internal/util/idlocker.go
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/docs/ceph-mount-corruption.md
  - https://github.com/rook/rook/issues/9928
  - https://github.com/ceph/ceph-csi/issues/634
  - https://github.com/ceph/ceph-csi/issues/2397
  - https://github.com/rook/rook/issues/2541
  - https://github.com/rook/rook/issues/12759
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/internal/csi-common/utils.go
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-df5f" : rpc error: code = Aborted desc = an
    operation with the given Volume ID 0001-0009-rook-ceph-0000000000000001-8d0ba728 already exists
  - >-
    MountVolume.MountDevice failed for volume "pvc-318e" : rpc error: code = Internal desc = rbd:
    map failed exit status 110, rbd output: rbd: sysfs write failed rbd: map failed: (110)
    Connection timed out
  - >-
    failed to map image replicapool/pvc-1f0c: Failed to complete 'rbd': Timeout waiting for the
    command rbd to return.
near_misses:
  - >-
    MountVolume.MountDevice failed for volume "pvc-df5f" : rpc error: code = Aborted desc = An
    operation with the given Volume ID vol-0a1b already exists

operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'stat /*/globalmount: permission denied'
  - 'cannot access ''*/globalmount'': Permission denied'
  - 'corrupted mount detected in*permission denied'
  - 'evicting unresponsive client'
  - 'Evicting (and blocklisting) client session'
context:
  - 'ceph'
  - 'evicting unresponsive client'
  - 'blocklisting) client session'
unless:
  - 'smb.csi'
  - 'file.csi.azure'
  - 'nfs.csi'
  - 'longhorn'
summary:
  en: >-
    The volume's mount on the node is broken, likely because CephFS evicted and blocklisted the
    node's client.
  ja: ノード上のボリュームのマウントが壊れています。CephFS がノードのクライアントを退去させ、ブロックリストに登録した可能性があります。
explanation:
  en: >-
    The MDS evicts a client that is unreachable for about five minutes. The stale mount then returns
    "permission denied", even to root, in every pod on the node that uses the volume. NFS and SMB
    mounts fail the same way when the server revokes access.
  ja: MDS は、約 5 分間応答しないクライアントを退去させます。残ったマウントは root に対しても "permission denied" を返し、そのノードで同じボリュームを使うすべての Pod がこれを共有します。NFS や SMB でも、サーバーがアクセスを取り消すと同じ症状になります。
confirm:
  command: dmesg -T | grep -i ceph
  en: >-
    On the node, check the kernel log for a lost or rejected Ceph session.
  ja: ノードで実行し、セッションの切断や拒否を探します。
fix:
  en: >-
    Stop every pod that uses the volume on that node so that it is unmounted, then start them again.
    If that does not help, drain and reboot the node, then uncordon it. To reconnect automatically
    in the future, set the CephFS kernel mount option recover_session=clean (Linux 5.4 or later).
  ja: そのノードでボリュームを使うすべての Pod を停止してアンマウントさせ、再び起動する。解決しない場合は、ノードを drain して再起動し、uncordon します。CephFS のカーネルマウントオプション recover_session=clean (Linux 5.4 以降) を使うと、自動的に再接続します。
risk:
  en: >-
    Remounting the volume or rebooting the node interrupts the pods and discards unflushed writes.
    Reconnecting with recover_session=clean also drops file locks.
  ja: ボリュームの再マウントやノードの再起動を行うと、Pod は中断され、未反映の書き込みは失われます。recover_session=clean で再接続すると、ファイルロックも失われます。
lesson: volumes
sources:
  - https://github.com/ceph/ceph-csi/pull/2884
  - https://github.com/ceph/ceph-csi/issues/5265
  - https://github.com/rook/rook/issues/13818
  - https://github.com/rook/rook/issues/8333
  - https://github.com/rook/rook/issues/14587
examples:
  - >-
    MountVolume.SetUp failed for volume "pvc-df9b" : rpc error: code = Internal desc = stat
    /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.cephfs.csi.ceph.com/1a/globalmount:
    permission denied
near_misses:
  - >-
    stat /var/lib/kubelet/plugins/kubernetes.io/csi/smb.csi.k8s.io/1a/globalmount: permission denied
  - >-
    stat /var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-df9b/globalmount: permission denied

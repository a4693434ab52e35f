title: 'stat /var/lib/kubelet/plugins/…/globalmount: permission denied'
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
    mounts fail the same way when the server revokes access. The mount option recover_session=clean
    (Linux 5.4 or later) reconnects automatically, but drops file locks.
  ja: MDS は、約 5 分間応答しないクライアントを退去させます。残ったマウントは root に対しても "permission denied" を返し、そのノードで同じボリュームを使うすべての Pod がこれを共有します。NFS や SMB でも、サーバーがアクセスを取り消すと同じ症状になります。マウントオプション recover_session=clean (Linux 5.4 以降) を使うと自動で再接続しますが、ファイルロックは失われます。
confirm:
  command: dmesg -T | grep -i ceph
  en: On the node, check the kernel log for a lost or rejected Ceph session.
  ja: ノードで実行し、セッションの切断や拒否を探します。
fix:
  en: Scale every workload that uses the volume on that node to zero.
  ja: そのノードでこのボリュームを使うワークロードを、すべて 0 にスケールします。
  action: stop-workload
then:
  - en: >-
      When all their pods are gone, scale back up. If the error remains, drain and reboot the node.
    ja: Pod がすべて消えたら、レプリカ数を戻します。エラーが続く場合は、ノードをドレインして再起動します。
    action: start-workload
    by_hand: [drain-node]
risk:
  en: >-
    Remounting discards the writes that the evicted client had not flushed. They cannot be backed
    up.
  ja: 再マウントすると、切断されたクライアントが書き出していなかったデータは失われます。このデータはバックアップできません。
lesson: volumes
sources:
  - https://github.com/ceph/ceph-csi/pull/2884
  - https://github.com/ceph/ceph-csi/issues/5265
  - https://github.com/rook/rook/issues/13818
  - https://github.com/rook/rook/issues/8333
  - https://github.com/rook/rook/issues/14587
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/docs/ceph-mount-corruption.md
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

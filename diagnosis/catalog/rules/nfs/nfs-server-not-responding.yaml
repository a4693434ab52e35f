title: 'nfs: server … not responding, still trying'
operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'nfs: server * not responding'
cleared_by:
  - 'nfs: server * OK'
summary:
  en: I/O on an NFS volume hangs, likely because the NFS server is down or unreachable.
  ja: NFS ボリュームの I/O が止まっています。NFS サーバーが停止しているか、到達できない可能性があります。
explanation:
  en: >-
    A hard mount retries until the server returns, so processes block and pods stay Terminating. An
    overloaded server causes short stalls. A server inside the cluster may have been removed before
    its clients.
  ja: hard マウントはサーバーが戻るまで再試行するため、プロセスは停止し、Pod は Terminating のままになります。サーバーが過負荷の場合は短時間の停止が起きます。クラスター内のサーバーがクライアントより先に削除された場合もあります。
confirm:
  command: nc -vz -w 5 NFS_SERVER 2049
  en: >-
    Check whether the NFS port is reachable from the pod's node. Use the volume's server address
    (NFS_SERVER).
  ja: Pod のノードで、ボリュームのサーバーアドレスを指定して実行します。失敗すれば、NFS のポートに到達できていません。
fix:
  en: >-
    Restore the server at the same address, or repair the network path to it. I/O then resumes. If
    the server is permanently gone, drain and reboot the node, and then uncordon it.
  ja: 同じアドレスでサーバーまたはネットワーク経路を復旧します。I/O は自動的に再開します。サーバーを復旧できない場合は、ノードをドレインして再起動し、その後 uncordon します。
  by_hand: [drain-node]
values:
  NFS_SERVER: 'nfs: server * not responding'
risk:
  en: Rebooting the node interrupts all its pods and loses writes that have not reached the server.
  ja: ノードを再起動すると、サーバーに届いていない書き込みは失われ、ノード上のすべての Pod が中断します。
sources:
  - https://github.com/kubernetes/kubernetes/issues/90593
  - https://github.com/kubernetes/kubernetes/issues/72048
examples:
  - >-
    [11859608.510084] nfs: server 10.0.0.5 not responding, still trying
near_misses:
  - >-
    nfs: server 10.0.0.5 OK

title: 'lstat …/mount: host is down'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - '/mount: host is down'
  - '/globalmount: host is down'
  - 'kubernetes.io~azure-file*host is down'
  - 'reading directory ''*'': Host is down'
summary:
  en: >-
    The node's SMB mount is stale, likely because the server restarted, became unreachable or
    changed its credentials.
  ja: ノードの既存の SMB マウントが壊れています。サーバーの再起動、接続断、または認証情報の変更が原因の可能性があります。
explanation:
  en: >-
    All pods on a node share one mount of the volume. If the kernel cannot reconnect, every access
    fails with "host is down", and pods can neither start nor terminate cleanly.
  ja: 同じノードの Pod は、ボリュームの 1 つのマウントを共有します。カーネルが再接続できないと、すべてのアクセスが「host is down」で失敗し、Pod の起動も正常な終了もできなくなります。
confirm:
  command: dmesg -T | grep -i cifs
  en: On the pod's node, check the kernel log for reconnect or logon failures.
  ja: Pod のノードで実行し、再接続やログオンの失敗を探します。
fix:
  en: >-
    Bring the server back, and update the Secret if the password changed. Then stop every workload
    that uses the volume on this node.
  ja: サーバーを復旧し、パスワードが変わっていれば Secret を更新します。その後、このノードでボリュームを使うすべてのワークロードを停止します。
  action: stop-workload
then:
  - en: >-
      When the pods are gone, scale back up. If the stale mount remains, drain, reboot and uncordon
      the node.
    ja: Pod がなくなったら、レプリカ数を元に戻します。無効なマウントが残る場合は、ノードを drain して再起動し、uncordon します。
    action: start-workload
    by_hand: [drain-node]
risk:
  en: Stopping the pods loses writes that have not reached the server, and their emptyDir data.
  ja: Pod を停止すると、サーバーに届いていない書き込みと emptyDir のデータは失われます。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/csi-driver-smb/issues/64
  - https://github.com/Azure/AKS/issues/4310
  - https://github.com/kubernetes/kubernetes/pull/101305
  - https://github.com/kubernetes-csi/csi-driver-smb/issues/164
  - https://github.com/Azure/AKS/issues/2678
examples:
  - >-
    lstat /var/lib/kubelet/pods/9c7e/volumes/kubernetes.io~csi/pvc-1f0c/mount: host is down
  - >-
    ls: reading directory '.': Host is down
near_misses:
  - >-
    dial tcp 10.0.0.5:443: connect: host is down

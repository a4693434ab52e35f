title: 'mount error(5): Input/output error'
operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'mount error(5)'
  - 'mount error(11)'
  - 'mount error(16)'
  - 'mount error(20)'
  - 'mount error(1)'
  - 'Refer to the mount.cifs(8) manual page'
  - 'NewSmbGlobalMapping failed'
  - 'azureMount: SmbGlobalMapping failed'
summary:
  en: >-
    The SMB mount failed, likely because the node and the server could not agree on protocol or
    security settings.
  ja: SMB のマウントに失敗しました。ノードとサーバーの間でプロトコルやセキュリティの設定が合わない可能性があります。
explanation:
  en: >-
    mount.cifs reports only an error number. The kernel log has the status that the server returned,
    which can concern the SMB version, authentication, a DFS referral or a server-side limit.
  ja: mount.cifs はエラー番号しか報告しません。サーバーが返したステータスはカーネルログにあり、SMB のバージョン、認証、DFS の参照、サーバー側の上限などが原因として示されます。
confirm:
  command: dmesg -T | grep -i cifs
  en: >-
    On the pod's Linux node, read the kernel log from the time of the failure. On Windows, look up
    the System Error number in the message.
  ja: Pod の Linux ノードで実行し、失敗した時刻の行を確認します。Windows では、メッセージの System Error の番号を調べます。
fix:
  en: >-
    Adjust vers, sec or domain in the PV's mountOptions to match the status in the kernel log and
    the server's settings. If only one Windows node fails, drain and reboot it, and then uncordon
    it.
  ja: カーネルログのステータスとサーバーの設定に合わせて、PV の mountOptions の vers、sec、domain を調整します。1 台の Windows ノードだけで失敗する場合は、ドレインして再起動し、その後 uncordon します。
  by_hand: [drain-node]
risk:
  en: Draining a node evicts its pods and deletes their emptyDir data.
  ja: ドレインするとノードの Pod が退避され、emptyDir のデータが消去されます。
lesson: volumes
sources:
  - https://github.com/piastry/cifs-utils/blob/25ba696/mount.cifs.c
  - https://github.com/kubernetes-csi/csi-driver-smb/issues/911
  - https://github.com/kubernetes-csi/csi-driver-smb/issues/655
  - https://github.com/kubernetes-sigs/azuredisk-csi-driver/issues/2082
examples:
  - >-
    MountVolume.MountDevice failed for volume "pv-smb" : rpc error: code = Internal desc =
    volume(v1) mount "//files.example.com/share" on "/var/lib/kubelet/plugins/globalmount" failed
    with mount failed: exit status 32 Mounting arguments: -t cifs -o dir_mode=0777 Output: mount
    error(5): Input/output error
near_misses:
  - >-
    Mounting cmd (mount) with arguments (-t cifs -o dir_mode=0777 //nas/share /mnt)

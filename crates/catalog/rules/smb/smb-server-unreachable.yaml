operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'mount error(115)'
  - 'mount error(113)'
  - 'mount error(111)'
  - 'mount error(110)'
  - 'mount error(101)'
  - 'cifs_mount failed w/return code = -115'
  - 'cifs_mount failed w/return code = -113'
  - 'cifs_mount failed w/return code = -111'
  - 'New-SmbGlobalMapping : The network path was not found'
  - 'cifs_mount failed w/return code = -101'
summary:
  en: >-
    The node cannot connect to the SMB server, likely because TCP port 445 is blocked or the server
    is down.
  ja: ノードが SMB サーバーに接続できません。TCP ポート 445 が遮断されているか、サーバーが停止している可能性があります。
explanation:
  en: >-
    The mount uses the node's network, not the pod's. A firewall, an Azure network security group, a
    missing route or a wrong address prevents the connection, and many internet providers block port
    445. Windows nodes may be unable to mount a Service name or cluster IP.
  ja: マウントには Pod ではなくノードのネットワークが使われます。ファイアウォール、Azure のネットワークセキュリティグループ、経路の不足、アドレスの誤りが接続を妨げるほか、多くのインターネットプロバイダーはポート 445 を遮断します。Windows ノードでは、Service 名やクラスター IP をマウントできないことがあります。
confirm:
  command: nc -vz SMB_SERVER 445
  en: >-
    On the pod's node, check whether port 445 is reachable. A timeout or a refused connection
    confirms the cause. Replace SMB_SERVER with the host name in the share's address
    (//server/share).
  ja: 共有のアドレス(//server/share)のホスト名を指定し、Pod のノードで実行します。タイムアウトするか拒否されれば、これが原因です。
fix:
  en: >-
    Allow TCP port 445 from every node to the server, and check that the server is running at that
    address. For an Azure Files private endpoint, peer its virtual network with the nodes' network.
  ja: すべてのノードからサーバーへの TCP ポート 445 を許可し、そのアドレスでサーバーが動作していることを確認する。Azure Files のプライベートエンドポイントの場合は、その仮想ネットワークをノードのネットワークとピアリングします。
risk:
  en: >-
    Open port 445 only to the nodes' addresses, never to the internet.
  ja: ポート 445 はノードのアドレスだけに許可し、インターネットには公開しないでください。
lesson: volumes
sources:
  - https://github.com/piastry/cifs-utils/blob/25ba696/mount.cifs.c
  - https://github.com/Azure/AKS/issues/1592
  - https://github.com/kubernetes-csi/csi-driver-smb/issues/294
  - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/002ffe79a790a5b448ab6d1313e66bf548dc262e/support/azure/azure-kubernetes/storage/fail-to-mount-azure-file-share.md
examples:
  - >-
    MountVolume.MountDevice failed for volume "pv-smb" : rpc error: code = Internal desc =
    volume(v1) mount "//files.example.com/share" on "/var/lib/kubelet/plugins/globalmount" failed
    with mount failed: exit status 32 Mounting arguments: -t cifs -o dir_mode=0777 Output: mount
    error(113): could not connect to 10.0.0.5Unable to find suitable address.
  - >-
    MountVolume.MountDevice failed for volume "pvc-1f0c" : rpc error: code = Internal desc =
    volume(rg#acct#share#) mount //acct.file.core.windows.net/share on
    /var/lib/kubelet/plugins/globalmount failed with mount failed: exit status 32 Output: mount
    error(115): Operation now in progress
near_misses:
  - >-
    mount error(13): Permission denied

title: 'mount error(112): Host is down'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'mount error(112)'
  - 'mount error(104)'
  - 'cifs_mount failed w/return code = -112'
  - 'mount error: Server abruptly closed the connection'
  - 'mount error(95)'
  - 'cifs_mount failed w/return code = -95'
summary:
  en: >-
    The SMB server rejected the connection, likely because of an SMB version mismatch or a stale
    session on the node.
  ja: SMB サーバーが接続を拒否しました。SMB バージョンの不一致か、ノードに残った古いセッションが原因の可能性があります。
explanation:
  en: >-
    Error 95 means that the SMB version, or the sec or seal option, is unsupported. With error 112
    ("Host is down"), the server is often running but closes connections that use an unsupported
    version. If the mount used to work, the node may be reusing a connection that an outage broke.
  ja: エラー 95 は、バージョンか、sec や seal オプションが未対応であることを示します。「Host is down」(112)でも、サーバーは動作しており、未対応のバージョンの接続を閉じていることがよくあります。以前はマウントできていた場合は、障害で壊れた接続をノードが再利用していることが考えられます。
confirm:
  command: dmesg -T | grep -i cifs
  en: On the pod's node, check the kernel log for dialect or reconnect errors.
  ja: Pod のノードで実行し、dialect や再接続のエラーを探します。
fix:
  en: >-
    In the PV's mountOptions, set an SMB version that the server supports. If only one node fails,
    also add nosharesock, so that the mount opens a new connection.
  ja: PV の mountOptions に、サーバーが対応する SMB のバージョンを指定します。1 つのノードだけで失敗する場合は、新しい接続を使うように nosharesock も追加します。
  yaml: |
    # PersistentVolume
    spec:
      mountOptions:
        - vers=3.0
lesson: volumes
sources:
  - https://github.com/piastry/cifs-utils/blob/25ba696/mount.cifs.c
  - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/124504f42c788be6bb797a7bc30555ba0abd730e/support/azure/azure-storage/files/connectivity/files-troubleshoot-smb-connectivity.md
  - https://github.com/Azure/kubernetes-volume-drivers/issues/45
  - https://github.com/vmware/photon/issues/837
  - https://github.com/microsoft/WSL/issues/7041
  - https://github.com/juliohm1978/kubernetes-cifs-volumedriver/issues/25
examples:
  - >-
    MountVolume.MountDevice failed for volume "pv-smb" : rpc error: code = Internal desc =
    volume(v1) mount "//files.example.com/share" on "/var/lib/kubelet/plugins/globalmount" failed
    with mount failed: exit status 32 Mounting arguments: -t cifs -o dir_mode=0777 Output: mount
    error(112): Host is down
  - >-
    MountVolume.MountDevice failed for volume "pv-smb" : rpc error: code = Internal desc =
    volume(v1) mount "//files.example.com/share" on "/var/lib/kubelet/plugins/globalmount" failed
    with mount failed: exit status 32 Mounting arguments: -t cifs -o dir_mode=0777 Output: mount
    error(95): Operation not supported
near_misses:
  - >-
    dial tcp 10.0.0.5:443: connect: host is down
  - >-
    mount error(2): No such file or directory

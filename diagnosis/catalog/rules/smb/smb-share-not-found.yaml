title: 'mount error(2): No such file or directory'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'mount error(2)'
  - 'mount error(6)'
  - 'cifs_mount failed w/return code = -2 '
unless:
  - 'return code = -22'
summary:
  en: >-
    The SMB mount failed, likely because the share or its subdirectory does not exist on the server.
  ja: SMB のマウントに失敗しました。サーバーに共有またはそのサブディレクトリが存在しない可能性があります。
explanation:
  en: >-
    The share address must have the form //server/share, with the share name rather than a path on
    the server, and any subdirectory must exist. The same error occurs on nodes in FIPS mode, and
    when a mount uses Distributed File System (DFS) or Kerberos on a node that lacks keyutils and
    cifs-utils.
  ja: 共有のアドレスは //server/share の形式で、サーバー上のパスではなく共有名を指定します。サブディレクトリも存在している必要があります。keyutils と cifs-utils がないノードで DFS パスや Kerberos を使った場合や、FIPS モードのノードでも同じエラーになります。
confirm:
  command: dmesg -T | grep -i cifs
  en: >-
    On the pod's node, check the kernel log. BAD_NETWORK_NAME means that the share name is wrong. If
    the log mentions DFS or a missing algorithm, the node's setup is the cause instead.
  ja: Pod のノードで実行します。BAD_NETWORK_NAME なら共有名が誤っています。ほかの行に DFS やアルゴリズムの不足が示されることもあります。
fix:
  en: >-
    Correct the share address and subdirectory in the volume's definition (for CSI, source and
    subDir). Create a missing share or subdirectory only if there is no data to recover. If both are
    correct, follow the kernel log: for a DFS error, install keyutils and cifs-utils on the nodes;
    for a missing algorithm, use Kerberos or a node that is not in FIPS mode.
  ja: ボリュームの定義にある共有のアドレスとサブディレクトリ(CSI では source と subDir)を修正します。共有やサブディレクトリを作成するのは、復旧するデータがない場合に限ります。どちらも正しい場合は、カーネルログに従います。DFS のエラーならノードに keyutils と cifs-utils をインストールし、アルゴリズムの不足なら Kerberos か FIPS モードでないノードを使います。
risk:
  en: >-
    Changing a PV's volume source requires recreating the PV. Before you recreate the PV or its PVC,
    set persistentVolumeReclaimPolicy to Retain, or the data can be deleted.
  ja: PV のボリュームソースは変更できません。PV や PVC を再作成する前に persistentVolumeReclaimPolicy を Retain にしてください。そうしないとデータが削除されることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/csi-driver-smb/issues/548
  - https://github.com/kubernetes-csi/csi-driver-smb/issues/175
  - https://github.com/siderolabs/extensions/issues/782
  - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/002ffe79a790a5b448ab6d1313e66bf548dc262e/support/azure/azure-kubernetes/storage/fail-to-mount-azure-file-share.md
examples:
  - >-
    MountVolume.MountDevice failed for volume "pv-smb" : rpc error: code = Internal desc =
    volume(v1) mount "//files.example.com/share" on "/var/lib/kubelet/plugins/globalmount" failed
    with mount failed: exit status 32 Mounting arguments: -t cifs -o dir_mode=0777 Output: mount
    error(2): No such file or directory
near_misses:
  - >-
    mount error(22): Invalid argument
  - >-
    CIFS: VFS: cifs_mount failed w/return code = -22

title: Multiple connections to a server or shared resource by the same user
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'Multiple connections to a server or shared resource by the same user'
  - 'Windows System Error 1219'
  - 'New-SmbGlobalMapping : Generic failure'
summary:
  en: >-
    The SMB mount failed, likely because the Windows node already has a conflicting mapping to the
    same server.
  ja: SMB のマウントに失敗しました。Windows ノードに、同じサーバーへの競合するマッピングがすでにある可能性があります。
explanation:
  en: >-
    Windows allows one set of credentials per server. Volumes with different users conflict, and so
    do mappings of different subdirectories that remain after a reboot.
  ja: Windows では、1 台のサーバーにつき 1 組の認証情報しか使えません。ユーザーが異なるボリュームどうしや、再起動後に残った別のサブディレクトリのマッピングが競合します。
confirm:
  command: kubectl get pv -o custom-columns=NAME:.metadata.name,SOURCE:.spec.csi.volumeAttributes.source,SECRET:.spec.csi.nodeStageSecretRef.name
  en: Look for PVs on the same server with different Secrets or subdirectories.
  ja: 同じサーバーで Secret やサブディレクトリが異なる PV を探します。
fix:
  en: >-
    On the node, list mappings with Get-SmbGlobalMapping, and remove the stale one with
    Remove-SmbGlobalMapping. Use one account per server. Set source to the root share, and select
    subdirectories with subPath in the pods.
  ja: ノードで Get-SmbGlobalMapping を実行し、古いマッピングを Remove-SmbGlobalMapping で削除します。アカウントはサーバーごとに 1 つにし、source にはルートの共有を指定して Pod で subPath を使います。
risk:
  en: >-
    Before removing an SMB mapping, stop the node's pods that use it, because they are disconnected.
    Changing a PV's source requires recreating the PV and PVC, so first set the reclaim policy to
    Retain. Mounting the root share without subPath exposes the whole share.
  ja: マッピングを削除すると、ノード上でそれを使うすべての Pod が切断されます。先にそれらの Pod を停止してください。PV の source の変更には PV と PVC の再作成が必要なため、先に回収ポリシーを Retain にしてください。subPath のない Pod は共有全体にアクセスできます。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/csi-driver-smb/blob/95c696805/known-issues.md
  - https://github.com/kubernetes-csi/csi-driver-smb/issues/219
  - https://github.com/andyzhangx/demo/blob/a5bc48e/issues/azurefile-issues.md
examples:
  - >-
    MountVolume.MountDevice failed for volume "pv-smb" : rpc error: code = Internal desc =
    volume(v1) mount "//files.example.com/share" on "/var/lib/kubelet/plugins/globalmount" failed
    with NewSmbGlobalMapping failed. output: "New-SmbGlobalMapping : Multiple connections to a
    server or shared resource by the same user, using more than one user name, are not allowed."
near_misses:
  - >-
    New-SmbGlobalMapping : The network path was not found.

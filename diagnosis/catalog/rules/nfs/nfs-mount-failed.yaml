title: 'mount failed: exit status 32 Mounting command: mount Mounting arguments: -t nfs'
operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'exit status 32*-t nfs'
  - 'error mounting NFS volume'
  - 'mount.nfs: Resource temporarily unavailable'
unless:
  - 'bad option'
  - 'wrong fs type'
  - 'failed to mount nfs server'
  - 'efs'
  - 'fsx'
summary:
  en: >-
    The NFS mount failed, likely because the node lacks an NFS client, cannot reach the server or is
    not allowed by the export.
  ja: NFS のマウントに失敗しました。ノードに NFS クライアントがないか、サーバーに接続できないか、エクスポートで許可されていない可能性があります。
explanation:
  en: >-
    Exit status 32 only means that mount failed. The text after "Output:" usually gives the reason,
    but some drivers omit it. A wrong path or NFS version fails in the same way.
  ja: 終了ステータス 32 は、mount が失敗したことだけを示します。理由は通常「Output:」の後に表示されますが、省略するドライバーもあります。パスや NFS のバージョンの誤りでも同様に失敗します。
confirm:
  command: showmount -e NFS_SERVER
  en: >-
    From the pod's node, check the exported paths and allowed clients. If showmount is missing, the
    node has no NFS client. NFSv4-only servers do not respond. Use the server's address
    (NFS_SERVER).
  ja: Pod のノードで、サーバーのアドレスを指定して実行します。コマンドがなければ NFS クライアントがありません。あれば、パスと許可されたクライアントを確認します。NFSv4 専用のサーバーは応答しません。
fix:
  en: >-
    Install nfs-common or nfs-utils on every node, and allow TCP 2049 to the server. Check that the
    path exists and is exported to the nodes' addresses. Set nfsvers in mountOptions to a version
    that the server enables.
  ja: すべてのノードに nfs-common または nfs-utils をインストールし、サーバーへの TCP 2049 を許可します。パスが存在し、ノードのアドレスにエクスポートされていることを確認します。mountOptions の nfsvers は、サーバーで有効なバージョンにします。
risk:
  en: When you open the NFS port or export a path, allow only the node subnet.
  ja: ポートとエクスポートは、ノードのサブネットだけに公開してください。
lesson: volumes
sources:
  - https://github.com/NetApp/trident/issues/741
  - https://github.com/kubernetes-csi/csi-driver-nfs/issues/929
  - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/issues/342
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : mount failed: exit status 32 Mounting command:
    mount Mounting arguments: -t nfs 10.0.0.5:/export
  - >-
    rpc error: code = Internal desc = error mounting NFS volume 10.0.0.5:/vol1 on mountpoint
    /var/lib/kubelet/pods/1f0c/mount: exit status 32
near_misses:
  - >-
    Mounting cmd (mount) with arguments (-t nfs 10.0.0.5:/export /mnt)

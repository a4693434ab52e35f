title: 'mount.nfs: Stale file handle'
operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'stale NFS file handle'
  - 'Stale file handle'
  - 'NFS: server * error: fileid changed'
unless:
  - '/overlay2/'
  - 'overlayfs'
  - 'cifs'
  - 'smb.csi'
  - 'cephfs'
  - 'glusterfs'
summary:
  en: >-
    The NFS mount is stale, likely because the server restarted or the exported directory was
    replaced.
  ja: NFS のマウントが無効になっています。サーバーが再起動したか、エクスポートされたディレクトリが置き換えられた可能性があります。
explanation:
  en: >-
    An NFS client refers to files by handles. The handles become invalid if the directory is deleted
    or replaced on the server, or if the server restarts with a different filesystem ID, as NFS
    server pods often do. A stale SMB mount can report the same error. A fixed fsid on the export
    keeps the ID stable.
  ja: NFS クライアントはファイルをハンドルで参照します。サーバーでディレクトリが削除または置換された場合や、NFS サーバーの Pod でよくあるように再起動でファイルシステム ID が変わった場合、ハンドルは無効になります。無効になった SMB のマウントでも同じエラーになることがあります。エクスポートに固定の fsid を指定すると、ID は変わらなくなります。
confirm:
  command: findmnt -t nfs,nfs4,cifs
  en: On the pod's node, find the volume's mount. The SOURCE column shows its server and directory.
  ja: Pod のノードで、ボリュームのマウントを探します。SOURCE 列にサーバーとディレクトリが表示されます。
fix:
  en: >-
    Check that the server still exports the directory, then delete the pod so that its controller
    recreates it.
  ja: サーバーがそのディレクトリを引き続きエクスポートしていることを確認してから、Pod を削除してコントローラーに再作成させます。
  action: delete-pod
then:
  - en: If the pod stays Terminating, unmount its stale mount point on the node.
    ja: Pod が Terminating のままの場合は、ノードで無効になったマウントポイントをアンマウントします。
    command: sudo umount MOUNT_PATH
risk:
  en: >-
    Deleting the pod loses unsent writes and emptyDir data. Never delete its directory under
    /var/lib/kubelet: that can erase the server's files.
  ja: Pod を削除すると、未送信の書き込みと emptyDir のデータは失われます。サーバー上のファイルが消えるおそれがあるため、/var/lib/kubelet にある Pod のディレクトリは削除しないでください。
sources:
  - https://github.com/kubernetes/kubernetes/issues/75918
  - https://github.com/ehough/docker-nfs-server/issues/25
  - https://github.com/kubernetes/kubernetes/issues/71584
  - https://github.com/kubernetes/kubernetes/issues/31272
  - https://github.com/olli-ai/glusterfs-subdir-external-provisioner/issues/3
  - https://github.com/util-linux/util-linux/blob/0284eb3a8a6505dd9745b042089046ad368bfe74/sys-utils/umount.8.adoc
examples:
  - >-
    ls: cannot access '/data': Stale file handle
  - >-
    MountVolume.SetUp failed for volume "data" : mount failed: exit status 32 Mounting command:
    mount Mounting arguments: -t nfs 10.0.0.5:/export
    /var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~nfs/data Output: mount.nfs: Stale file handle
  - >-
    error cleaning subPath mounts for volume "data": error reading
    /var/lib/kubelet/pods/1f0c/volume-subpaths/data/app: lstat
    /var/lib/kubelet/pods/1f0c/volume-subpaths/data/app/2: stale NFS file handle
near_misses:
  - >-
    failed to register layer: open /var/lib/docker/overlay2/1f0c/merged: stale file handle

title: 'error while creating mount source path ''…'': mkdir …: file exists'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'creating mount source path*/volumes/kubernetes.io~nfs/*file exists'
overrides:
  - kubelet-mount-disconnected
summary:
  en: The container cannot start, likely because the volume's NFS mount on the node is stale.
  ja: コンテナを起動できません。ノード上のボリュームの NFS マウントが無効になっている可能性があります。
explanation:
  en: >-
    An NFS mount can go stale when the server restarts or the exported directory is replaced. The
    container runtime cannot read the mount point, so it tries to create the directory, which fails
    with "file exists".
  ja: サーバーが再起動したり、エクスポートされたディレクトリが置き換えられたりすると、NFS マウントは無効になることがあります。コンテナランタイムはマウントポイントを読み取れないためディレクトリを作成しようとし、「file exists」で失敗します。
confirm:
  command: stat MOUNT_PATH
  en: >-
    As root on the pod's node, check the mount point. "Stale file handle" confirms the cause.
    Replace MOUNT_PATH with the path in the error.
  ja: Pod のノードで root として、MOUNT_PATH をエラーにあるパスに置き換えて実行します。「Stale file handle」と表示されれば、これが原因です。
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
lesson: volumes
sources:
  - https://github.com/kubernetes-retired/external-storage/issues/1128
  - https://github.com/util-linux/util-linux/blob/0284eb3a8a6505dd9745b042089046ad368bfe74/sys-utils/umount.8.adoc
examples:
  - >-
    error while creating mount source path
    '/var/lib/kubelet/pods/22f4/volumes/kubernetes.io~nfs/data': mkdir
    /var/lib/kubelet/pods/22f4/volumes/kubernetes.io~nfs/data: file exists
near_misses:
  - >-
    mkdir /data/cache: file exists

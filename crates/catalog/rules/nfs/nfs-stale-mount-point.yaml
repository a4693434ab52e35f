operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'creating mount source path*/volumes/kubernetes.io~nfs/*file exists'
overrides:
  - kubelet-mount-disconnected
summary:
  en: >-
    The container cannot start, likely because the volume's NFS mount on the node is stale.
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
    Check that the NFS server is running and still has the directory, then recreate the pods that
    use the volume on this node. If a pod stays Terminating, run umount on its stale mount point on
    the node.
  ja: NFS サーバーが動いていてディレクトリが残っていることを確認し、このノードでボリュームを使う Pod を再作成する。Pod が Terminating のままであれば、ノードで無効なマウントポイントに umount を実行します。
risk:
  en: >-
    The fix below involves recreating pods, which loses their emptyDir data and unsent writes. Do
    not delete the PVC, the PV or a pod's directory under /var/lib/kubelet, because that can delete
    the files on the server.
  ja: Pod を再作成すると、emptyDir のデータと未送信の書き込みは失われます。サーバー上のファイルが消えることがあるため、PVC、PV、/var/lib/kubelet 配下の Pod のディレクトリは削除しないでください。
lesson: volumes
sources:
  - https://github.com/kubernetes-retired/external-storage/issues/1128
examples:
  - >-
    error while creating mount source path
    '/var/lib/kubelet/pods/22f4/volumes/kubernetes.io~nfs/data': mkdir
    /var/lib/kubelet/pods/22f4/volumes/kubernetes.io~nfs/data: file exists
near_misses:
  - >-
    mkdir /data/cache: file exists

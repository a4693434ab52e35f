title: 'exportfs: … does not support NFS export'
operation: start-driver
persistence: permanent
confidence: likely
patterns:
  - 'does not support NFS export'
  - 'Could not get handle for path*Operation not supported'
  - 'error creating export for volume: error exporting export block'
summary:
  en: >-
    The NFS server cannot export its directory, likely because it is on the container's overlay
    filesystem.
  ja: NFS サーバーがディレクトリをエクスポートできません。コンテナの overlay ファイルシステム上にある可能性があります。
explanation:
  en: >-
    An export needs a filesystem that provides file handles, which overlayfs normally does not. On
    kind and other nodes that are containers, a hostPath can be on overlayfs too.
  ja: エクスポートにはファイルハンドルを提供するファイルシステムが必要ですが、overlayfs は通常対応していません。kind などノード自体がコンテナの場合は、hostPath も overlayfs 上にあることがあります。
confirm:
  command: df -T EXPORT_PATH
  en: >-
    In the NFS server's container, check the directory's filesystem type. The type overlay confirms
    the cause. Use the path in the error (EXPORT_PATH).
  ja: NFS サーバーのコンテナで、エラーにあるパスを指定して実行します。タイプが overlay であれば、これが原因です。
fix:
  en: Mount a PVC or a hostPath backed by ext4 or XFS at the exported directory.
  ja: ext4 または XFS 上の PVC か hostPath を、エクスポートするディレクトリにマウントします。
values:
  EXPORT_PATH: 'exportfs: * does not support NFS export'
risk:
  en: >-
    Adding a volume replaces the NFS server pod, which deletes any files in the container's own
    directory. Copy them out first.
  ja: ボリュームを追加すると NFS サーバーの Pod が置き換わり、コンテナ内のディレクトリにあるファイルは失われます。先にコピーしてください。
sources:
  - https://github.com/kubernetes/kubernetes/issues/19593
  - https://github.com/kubernetes-csi/csi-driver-nfs/issues/152
  - https://github.com/kubernetes-sigs/kind/issues/3842
  - https://github.com/kubernetes-sigs/nfs-ganesha-server-and-external-provisioner/issues/45
  - https://github.com/kubernetes-retired/external-storage/issues/1101
  - https://github.com/kubernetes-retired/nfs-provisioner/issues/64
examples:
  - >-
    exportfs: /exports does not support NFS export
  - >-
    failed to provision volume with StorageClass "nfs": error creating export for volume: error
    exporting export block
near_misses:
  - >-
    exportfs: exporting *:/exports

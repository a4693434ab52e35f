title: 'UnmountVolume.TearDown failed for volume "…" : remove …: directory not empty'
operation: unmount
persistence: permanent
confidence: likely
patterns:
  - 'UnmountVolume*directory not empty'
  - 'UnmountDevice*directory not empty'
  - 'remove */volumes/kubernetes.io~*directory not empty'
summary:
  en: >-
    The kubelet cannot remove a mount point, likely because files were written to it while the
    volume was not mounted.
  ja: kubelet がマウントポイントを削除できません。ボリュームがマウントされていない間にファイルが書き込まれた可能性があります。
explanation:
  en: >-
    If a mount is lost or never reaches the host, the application writes to the node's own disk. The
    kubelet removes only empty mount points, so the pod stays Terminating.
  ja: マウントが外れたりホストに伝播しなかったりすると、アプリケーションはノード自身のディスクに書き込みます。kubelet は空のマウントポイントしか削除しないため、Pod は Terminating のままになります。
confirm:
  command: findmnt -T MOUNT_PATH
  en: >-
    On the node, check which filesystem holds the directory. If it is the node's own disk, the files
    are not on the volume. Replace MOUNT_PATH with the path in the error.
  ja: エラー中のパスを指定してノードで実行します。ノード自身のディスクが表示されれば、ファイルはボリューム上にはありません。
fix:
  en: >-
    After confirming that nothing is mounted at the mount point, move the files to another directory
    on the node. Then check the driver's log and its kubelet directory setting to find why the mount
    was missing.
  ja: 何もマウントされていないことを確認してから、ファイルをノード上の別のディレクトリに移動します。その後、ドライバーのログと kubelet ディレクトリの設定から、マウントされていなかった原因を調べます。
risk:
  en: >-
    The files in the directory may be the only copy of recent writes. Keep them until you have
    compared them with the volume.
  ja: ディレクトリ内のファイルは、最近書き込まれたデータの唯一のコピーかもしれません。ボリュームの内容と比べるまで残してください。
sources:
  - https://github.com/kubernetes/kubernetes/issues/108041
  - https://github.com/kubernetes/kubernetes/issues/97444
  - https://github.com/kubernetes/kubernetes/issues/70382
examples:
  - >-
    UnmountVolume.TearDown failed for volume "data" : remove
    /var/lib/kubelet/pods/1cfa/volumes/kubernetes.io~csi/data/mount: directory not empty
near_misses:
  - >-
    rmdir: failed to remove '/tmp/build': Directory not empty

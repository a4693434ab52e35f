title: 'stat /…/globalmount: input/output error'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'stat /*/globalmount: input/output error'
  - 'stat /*kubelet/pods/*/volumes/*: input/output error'
  - 'error getting block device for volume*lstat /dev/*no such file'
unless:
  - 'failed to generate spec'
summary:
  en: >-
    The volume's existing mount is broken, likely because the node lost its connection to the disk
    or storage server.
  ja: ノードがディスクやストレージサーバーとの接続を失い、ボリュームの既存のマウントが壊れている可能性があります。
explanation:
  en: >-
    XFS shuts down after I/O errors, for example when an iSCSI target disappears or a disk is
    detached while mounted. The mount keeps failing after the storage returns. The kubelet or driver
    cannot inspect the path, so it can neither mount nor unmount the volume.
  ja: iSCSI ターゲットの消失やマウント中のデタッチなどで I/O エラーが起きると、XFS はシャットダウンします。ストレージが復旧しても、そのマウントはエラーを返し続けます。kubelet やドライバーはパスを調べられないため、マウントもアンマウントもできません。
confirm:
  command: dmesg -T
  en: On the pod's node, look for I/O errors, a filesystem shutdown or a lost connection.
  ja: Pod のノードで、I/O エラー、ファイルシステムのシャットダウン、接続の切断を探します。
fix:
  en: >-
    Restore the storage or its connection, then stop all pods that use the volume on this node. If
    the error remains, unmount the volume on the node, both under the pod's directory and at the
    driver's globalmount directory. Alternatively, drain, reboot and uncordon the node. Then start
    the pods.
  ja: ストレージやその接続を復旧し、このノードでボリュームを使う Pod をすべて停止します。エラーが続く場合は、ノード上で Pod のディレクトリとドライバーの globalmount ディレクトリの両方からボリュームをアンマウントするか、ノードをドレインして再起動し、uncordon します。その後、Pod を起動します。
  by_hand: [stop-pods, drain-node]
risk:
  en: >-
    Unmounting the volume discards writes that had not reached the storage, and rebooting the node
    interrupts other pods. The I/O errors may have damaged the filesystem, so take a snapshot before
    you try to repair it.
  ja: ボリュームをアンマウントするとストレージに届いていない書き込みは失われ、ノードを再起動するとほかの Pod も中断します。I/O エラーでファイルシステムが破損していることがあるため、修復を試みる前にスナップショットを取得してください。
sources:
  - https://github.com/kubernetes/kubernetes/issues/66868
  - https://github.com/kubernetes/kubernetes/issues/67072
  - https://github.com/kubernetes/kubernetes/issues/77969
  - https://github.com/ceph/ceph-csi/issues/568
  - https://github.com/NetApp/trident/issues/1011
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/341
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-1" : stat
    /var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-1/globalmount: input/output error
  - >-
    UnmountVolume.TearDown failed for volume "data" : Error checking if path exists: stat
    /var/lib/kubelet/pods/d3d3/volumes/k8s~dummy/dummy: input/output error
  - >-
    UnmountVolume.TearDown failed for volume "data" : rpc error: code = Internal desc = error
    getting block device for volume: 3de5, err: lstat /dev/sdb: no such file or directory
near_misses:
  - >-
    stat /data/db: input/output error

title: 'MountVolume.SetUp failed for volume …: transport endpoint is not connected'
operation: mount
persistence: unknown
confidence: generic
patterns:
  - '/volumes/kubernetes.io~*transport endpoint is not connected'
  - 'globalmount*transport endpoint is not connected'
  - 'MountVolume*transport endpoint is not connected'
  - 'mkdir */volumes/kubernetes.io~csi/*file exists'
  - 'mkdir */globalmount: file exists'
  - 'failed to generate spec: failed to mkdir*file exists'
  - 'failed to generate spec*transport endpoint is not connected'
  - 'failed to generate spec*/kubelet/*input/output error'
  - 'creating mount source path*/volumes/kubernetes.io~*file exists'
  - 'sidecar container failed*gcsfuse exited with error: signal: terminated'
summary:
  en: >-
    The volume's mount point is broken, likely because a network mount is stale, or its FUSE process
    or CSI node plugin restarted.
  ja: ボリュームのマウントポイントが壊れています。ネットワークマウントが無効になったか、それを提供していた FUSE プロセスか CSI ノードプラグインが再起動した可能性があります。
explanation:
  en: >-
    A network mount can go stale when its server restarts or becomes unreachable. A FUSE mount stops
    working when its process exits, for example when the node plugin is upgraded or runs out of
    memory. In both cases, the broken mount remains, so attempts to use or create the directory
    fail.
  ja: ネットワークマウントは、サーバーが再起動したり到達できなくなったりすると無効になることがあります。FUSE のマウントは、ノードプラグインのアップグレードやメモリ不足でプロセスが終了すると使えなくなります。どちらの場合も壊れたマウントが残るため、ディレクトリの使用や作成に失敗します。
confirm:
  command: kubectl get pods -A -o wide --field-selector spec.nodeName=NODE_NAME
  en: For a CSI volume, check whether the driver's node plugin restarted after the workload started.
  ja: CSI ボリュームの場合は、ワークロードの起動後に、ドライバーのノードプラグインが再起動したか確認します。
fix:
  en: >-
    Check that the storage server and the node plugin are running. Then delete each pod that uses
    the volume on this node, so that its controller recreates it.
  ja: ストレージサーバーとノードプラグインが動作していることを確認します。その後、このノードでボリュームを使う各 Pod を削除し、コントローラーに再作成させます。
  action: delete-pod
then:
  - en: If the error remains, unmount the path in the error on the node.
    ja: エラーが続く場合は、ノードでエラーにあるパスをアンマウントします。
    command: sudo umount MOUNT_PATH
risk:
  en: Recreating the pods deletes their emptyDir data, and writes that were not flushed may be lost.
  ja: Pod を再作成すると、emptyDir のデータは失われます。フラッシュされていなかった書き込みも失われることがあります。
lesson: volumes
sources:
  - https://github.com/ceph/ceph-csi/pull/2634
  - https://github.com/kubernetes-sigs/blob-csi-driver/pull/117
  - https://github.com/kadalu/kadalu/issues/1089
  - https://github.com/kubernetes-csi/csi-driver-smb/issues/493
  - https://github.com/openebs/mayastor/issues/1882
  - https://github.com/kubernetes/kubernetes/issues/87491
  - https://github.com/kubernetes-retired/external-storage/issues/1128
  - https://github.com/GoogleCloudPlatform/gcs-fuse-csi-driver/issues/113
  - https://github.com/util-linux/util-linux/blob/0284eb3a8a6505dd9745b042089046ad368bfe74/sys-utils/umount.8.adoc
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : stat
    /var/lib/kubelet/pods/656f/volumes/kubernetes.io~csi/data/mount: transport endpoint is not
    connected
  - >-
    the sidecar container failed with error: gcsfuse exited with error: signal: terminated
near_misses:
  - >-
    getpeername failed: Transport endpoint is not connected
  - >-
    mkdir /data/cache: file exists

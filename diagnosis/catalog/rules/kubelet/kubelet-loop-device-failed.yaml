title: blkUtil.AttachFileDevice failed
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'blkUtil.AttachFileDevice failed'
  - 'makeLoopDevice failed for path'
  - 'losetup: *failed to set up loop device'
  - '/kubelet/*failed to setup loop device'
summary:
  en: >-
    The volume cannot be set up, likely because the node has no usable loop device or losetup
    command.
  ja: ボリュームをセットアップできません。ノードに使用できるループデバイスか losetup コマンドがない可能性があります。
explanation:
  en: >-
    The kubelet holds each raw block volume open through a loop device, and file-backed drivers also
    use loop devices. The loop module may not be loaded, or losetup may be the BusyBox version. A
    container does not see loop devices that were created after it started.
  ja: kubelet は raw ブロックボリュームごとにループデバイスを使い、ファイルを実体とするドライバーもこれを使います。loop モジュールが未ロードか、losetup が BusyBox 版の可能性があります。コンテナからは、起動後に作成されたループデバイスが見えません。
confirm:
  command: ls -l /dev/loop*
  en: >-
    Check that loop-control and numbered loop devices exist on the node. With kind or minikube, run
    the command in the node's container.
  ja: ノード(kind や minikube ではノードのコンテナ)で実行し、loop-control と番号付きのデバイスがあるか確認します。
fix:
  en: >-
    Load the loop kernel module and install util-linux on the node. If the kubelet or driver runs in
    a container, mount the host's /dev into that container.
  ja: ノードで loop カーネルモジュールをロードし、util-linux をインストールします。kubelet やドライバーがコンテナで動いている場合は、ホストの /dev を渡します。
risk:
  en: Mounting the host's /dev into a container exposes all of the host's disks to that container.
  ja: /dev を共有すると、ホストのすべてのディスクがそのコンテナから見えます。
lesson: volumes
sources:
  - https://github.com/openshift/microshift/blob/8e16b12fda5b1dccc41a6de48b3e356cc7d5048b/deps/github.com/openshift/kubernetes/pkg/volume/util/volumepathhandler/volume_path_handler_linux.go
  - https://github.com/kubernetes/kubernetes/issues/83265
  - https://github.com/gluster/gluster-csi-driver/issues/168
  - https://github.com/kubernetes-csi/csi-driver-host-path/issues/83
examples:
  - >-
    MapVolume.MapBlockVolume failed for volume "pv-1" : blkUtil.AttachFileDevice failed.
    globalMapPath:/var/lib/kubelet/plugins/kubernetes.io~local-volume/volumeDevices/pv-1
near_misses:
  - >-
    MapVolume.MapPodDevice succeeded for volume "pv-1"

title: 'failed to get rootfs info: … could not find device with major: … in cached partitions map'
operation: start-container
persistence: permanent
confidence: likely
patterns:
  - 'failed to get rootfs info*in cached partitions map'
  - 'failed to get rootfs info*no partition info for device'
summary:
  en: >-
    The kubelet cannot identify the disk under its root directory, likely because it is on Btrfs,
    ZFS, NFS or a similar filesystem.
  ja: kubelet がルートディレクトリのあるディスクを特定できません。Btrfs、ZFS、NFS などのファイルシステム上にある可能性があります。
explanation:
  en: >-
    The kubelet measures ephemeral storage at startup and exits if it cannot find the device. Old
    versions mishandle Btrfs subvolumes. In kind, minikube and LXD, the host's device may not be
    visible inside the node.
  ja: kubelet は起動時にエフェメラルストレージを測定し、デバイスが見つからなければ終了します。古いバージョンは Btrfs のサブボリュームを正しく扱えません。kind、minikube、LXD では、ホストのデバイスがノード内から見えないことがあります。
confirm:
  command: findmnt -T /var/lib/kubelet
  en: >-
    On the node, check FSTYPE for the kubelet's directory. If the error names a different directory,
    use that path instead.
  ja: ノードで実行し、FSTYPE を確認します。エラーのディレクトリが異なる場合は、そちらを指定します。
fix:
  en: >-
    Put the kubelet's directory on ext4 or XFS, or upgrade Kubernetes. In kind, expose the device
    with extraMounts. On a development cluster, you can set localStorageCapacityIsolation to false.
  ja: kubelet のディレクトリを ext4 か XFS に置くか、Kubernetes をアップグレードします。kind では、extraMounts でデバイスをノードに渡します。開発用のクラスターでは、localStorageCapacityIsolation を false にすることもできます。
risk:
  en: >-
    Disabling localStorageCapacityIsolation means that ephemeral-storage limits are not enforced.
    Before moving the kubelet's directory, stop the pods and the kubelet and unmount all volumes, or
    the move also removes the data from those volumes.
  ja: localStorageCapacityIsolation を無効にすると、ephemeral-storage の制限は適用されません。kubelet のディレクトリを移動する前に、Pod と kubelet を停止し、すべてのボリュームをアンマウントしてください。そうしないと、移動によってボリューム内のデータも取り除かれます。
sources:
  - https://github.com/kubernetes/kubernetes/issues/100224
  - https://github.com/kubernetes/kubernetes/issues/98009
  - https://github.com/kubernetes-sigs/kind/issues/3839
  - https://github.com/saschagrunert/kubernix/issues/359
examples:
  - >-
    Failed to start ContainerManager failed to get rootfs info: failed to get device for dir
    "/var/lib/kubelet": could not find device with major: 0, minor: 46 in cached partitions map
near_misses:
  - >-
    Image garbage collection failed once. Stats initialization may not have completed yet: invalid
    capacity 0 on image filesystem

title: 'hostPath type check failed: /var/lib/kubelet/plugins_registry/ is not a directory'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'mkdir /var/snap: read-only file system'
  - 'mkdir /var/lib/k0s: read-only file system'
  - '/var/snap/microk8s/common/var/lib/kubelet/pods/*/mount: mount point does not exist'
  - '/var/lib/k0s/kubelet/pods/*/mount: mount point does not exist'
  - 'applyFSGroup failed*lstat /var/snap/microk8s/common/var/lib/kubelet/*: no such file or directory'
  - 'applyFSGroup failed*lstat /var/lib/k0s/kubelet/*: no such file or directory'
  - 'hostPath type check failed: *kubelet/pods is not'
  - 'hostPath type check failed: *kubelet is not'
  - 'hostPath type check failed: *kubelet/ is not'
  - 'hostPath type check failed: *kubelet/plugins_registry'
  - 'hostPath type check failed: *kubelet/plugins is not'
  - 'hostPath type check failed: *kubelet/plugins/ is not'
  - 'mkdir /var/snap/microk8s/common/var/lib/kubelet/*kubernetes.io*csi/*: no such file or directory'
  - 'mkdir /var/lib/k0s/kubelet/*kubernetes.io*csi/*: no such file or directory'
  - 'Error: stat /*/pods/*/volumes/kubernetes.io~csi/*/mount: no such file'
unless:
  - 'Error: stat /var/lib/kubelet/'
overrides:
  - hostpath-type-check-failed
  - kubelet-subpath-host-path-missing
summary:
  en: >-
    The CSI driver and the kubelet see different paths, likely because the driver is configured with
    the wrong kubelet directory.
  ja: CSI ドライバーと kubelet から見えるパスが異なります。ドライバーにこの kubelet のディレクトリが設定されていない可能性があります。
explanation:
  en: >-
    CSI manifests assume /var/lib/kubelet, but MicroK8s, k0s and some managed clusters use another
    directory. The node plugin then cannot start, cannot reach the target path, or mounts the volume
    where the kubelet cannot see it. Creating the directory or a symbolic link is not enough.
  ja: CSI のマニフェストは /var/lib/kubelet を前提としていますが、MicroK8s、k0s、一部のマネージドクラスターは別のディレクトリを使います。そのためノードプラグインは、起動できないか、対象のパスに到達できないか、kubelet から見えない場所にボリュームをマウントします。ディレクトリやシンボリックリンクを作成しても解決しません。
confirm:
  command: findmnt -l -t tmpfs -o TARGET | grep /pods/
  en: >-
    On the node, check the kubelet directory, which is the part before /pods/ in the output. Compare
    it with the hostPath volumes of the driver's DaemonSet.
  ja: ノードで実行します。/pods/ より前の部分が kubelet ディレクトリです。ドライバーの DaemonSet の hostPath と比べます。
fix:
  en: >-
    Set the driver's kubelet directory to KUBELET_DIR, the kubelet's --root-dir. The chart value is
    often named kubeletDir.
  ja: ドライバーの kubelet ディレクトリを、kubelet の --root-dir の値(KUBELET_DIR)に設定します。チャートの値の名前は多くの場合 kubeletDir です。
  yaml: |
    # values.yaml
    kubeletDir: KUBELET_DIR
risk:
  en: >-
    Running pods may have written to the node's disk instead of the volume. Copy that data before
    restarting them.
  ja: 実行中の Pod が、ボリュームではなくノードのディスクに書き込んでいることがあります。再起動する前にそのデータをコピーしてください。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/csi-driver-nfs/issues/514
  - https://github.com/openebs/zfs-localpv/issues/112
  - https://github.com/openebs/openebs/issues/3532
  - https://github.com/kubernetes-csi/csi-driver-nfs/blob/d3b27c00743a5317325107c1d2fb8fd4cf057a16/charts/README.md
  - https://github.com/k0sproject/k0s/issues/810
  - https://github.com/hpe-storage/csi-driver/issues/247
  - https://github.com/democratic-csi/democratic-csi/issues/257
  - https://github.com/kubernetes-csi/csi-driver-host-path/issues/527
  - https://github.com/cert-manager/csi-driver/issues/136
examples:
  - >-
    MountVolume.SetUp failed for volume "registration-dir" : hostPath type check failed:
    /var/lib/kubelet/plugins_registry/ is not a directory
  - >-
    Error: stat /data/kubelet/pods/71ac/volumes/kubernetes.io~csi/tls/mount: no such file or
    directory
near_misses:
  - >-
    Mounting arguments: -t ext4 /dev/sdb
    /var/snap/microk8s/common/var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~csi/data/mount
  - >-
    hostPath type check failed: /mnt/data is not a directory
  - >-
    hostPath type check failed: /var/lib/kubelet/plugins/csi.example.com/csi.sock is not a socket
    file
causes:
  - id: foreign-kubelet-dir
    clues:
      - 'type check failed: /var/snap/microk8s'
      - 'type check failed: /var/lib/k0s'
    summary:
      en: >-
        The driver is configured with the kubelet directory of MicroK8s or k0s, but this node likely
        uses another one.
      ja: ドライバーには MicroK8s または k0s の kubelet ディレクトリが設定されていますが、このノードは別のディレクトリを使っている可能性があります。
    fix:
      en: >-
        Set the kubelet's --root-dir in the driver's chart. This is the default, also on k3s. The
        value is often named kubeletDir.
      ja: ドライバーのチャートに kubelet の --root-dir を設定します。k3s を含め、デフォルトは次のとおりです。値の名前は多くの場合 kubeletDir です。
      yaml: |
        # values.yaml
        kubeletDir: /var/lib/kubelet
    risk:
      en: >-
        Running pods may have written to the node's disk instead of the volume. Copy that data
        before restarting them.
      ja: 実行中の Pod が、ボリュームではなくノードのディスクに書き込んでいることがあります。再起動する前にそのデータをコピーしてください。
    examples:
      - >-
        hostPath type check failed: /var/snap/microk8s/common/var/lib/kubelet/plugins_registry is
        not a directory
  - id: microk8s-kubelet-dir
    clues:
      - 'microk8s'
      - 'mkdir /var/snap'
    fix:
      en: >-
        Set MicroK8s's kubelet directory in the driver's chart. The value is often named kubeletDir.
      ja: ドライバーのチャートに MicroK8s の kubelet ディレクトリを設定します。値の名前は多くの場合 kubeletDir です。
      yaml: |
        # values.yaml
        kubeletDir: /var/snap/microk8s/common/var/lib/kubelet
    risk:
      en: >-
        Running pods may have written to the node's disk instead of the volume. Copy that data
        before restarting them.
      ja: 実行中の Pod が、ボリュームではなくノードのディスクに書き込んでいることがあります。再起動する前にそのデータをコピーしてください。
    examples:
      - >-
        MountVolume.SetUp failed for volume "data" : rpc error: code = Internal desc = mkdir
        /var/snap: read-only file system
      - >-
        MountVolume.SetUp failed for volume "data" : applyFSGroup failed for vol pvc-1f0c: lstat
        /var/snap/microk8s/common/var/lib/kubelet/pods/ab3d/volumes/kubernetes.io~csi/pvc-1f0c/mount:
        no such file or directory
      - >-
        rpc error: code = Unknown desc = create target path: mkdir
        /var/snap/microk8s/common/var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~csi/data/mount: no
        such file or directory
  - id: k0s-kubelet-dir
    clues:
      - '/var/lib/k0s'
      - '+k0s'
    fix:
      en: Set k0s's kubelet directory in the driver's chart. The value is often named kubeletDir.
      ja: ドライバーのチャートに k0s の kubelet ディレクトリを設定します。値の名前は多くの場合 kubeletDir です。
      yaml: |
        # values.yaml
        kubeletDir: /var/lib/k0s/kubelet
    risk:
      en: >-
        Running pods may have written to the node's disk instead of the volume. Copy that data
        before restarting them.
      ja: 実行中の Pod が、ボリュームではなくノードのディスクに書き込んでいることがあります。再起動する前にそのデータをコピーしてください。
    examples:
      - >-
        rpc error: code = Internal desc = mkdir /var/lib/k0s: read-only file system

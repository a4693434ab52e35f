title: 'exec: … executable file not found in $PATH'
operation: any-driver-call
persistence: unknown
confidence: generic
patterns:
  - 'executable file not found'
  - 'command not found'
  - 'fork/exec*no such file or directory'
  - 'failed to run command*no such file or directory'
  - 'exit status 127'
  - 'error while loading shared libraries'
  - 'exec format error'
  - 'unknown filesystem type'
  - 'modprobe: FATAL'
  - 'try ''modprobe fuse'' first'
  - 'cannot open /dev/fuse'
  - 'no such device'
unless:
  - 'format of disk'
  - 'failed to mount volume /dev/'
  - 'mkfs'
  - '_member'
  - 'crypto_LUKS'
  - 'nvme-fabrics'
  - 'nvme connect'
  - 'nvme_tcp'
  - 'nvme-tcp'
  - 'no such device or address'
  - 'open /dev/*no such device'
  - 'stat /*no such device'
overrides:
  - csi-target-path-missing
  - csi-backend-not-found
  - csi-backend-server-error
  - csi-operation-unsupported
  - nfs-provision-timeout
summary:
  en: >-
    The operation failed, likely because a program or kernel module is missing from the node or the
    driver's image.
  ja: ドライバーが処理を実行できません。プログラムやカーネルモジュールが、ノードまたはドライバーのイメージにない可能性があります。
explanation:
  en: >-
    In-tree plugins and some CSI drivers run the node's own tools, and all use its kernel. Minimal
    node images and containerized kubelets often lack these tools or modules. If the message says
    "unknown filesystem type", fsType may also have a typo. If it says "exec format error", the
    program was built for another CPU architecture.
  ja: in-tree プラグインと一部の CSI ドライバーはノードのツールを実行し、どのドライバーもノードのカーネルを使います。最小構成のノードイメージやコンテナ化された kubelet には、それらがないことがよくあります。不明なファイルシステムの種類は、fsType の誤記の場合もあります。exec format error は、別の CPU アーキテクチャ向けのプログラムであることを示します。
confirm:
  command: command -v PROGRAM
  en: >-
    On the pod's node, check whether the program is installed. For a kernel module, use lsmod.
    Use the program in the error (PROGRAM).
  ja: エラーにあるプログラムを指定して、Pod のノードで実行します。カーネルモジュールは lsmod で確認します。
fix:
  en: >-
    Install the missing program on every node, or load the module with modprobe. If the program
    belongs in the driver's container, use a driver version that includes it.
  ja: 足りないプログラムをすべてのノードにインストールするか、modprobe でモジュールをロードします。ドライバーのコンテナにあるべきプログラムの場合は、それを含むバージョンのドライバーを使います。
values:
  PROGRAM: 'exec: "*": executable file not found'
sources:
  - https://github.com/luxas/kubernetes-on-arm/issues/84
  - https://github.com/oomichi/try-kubernetes/issues/57
  - https://github.com/calavera/docker-volume-glusterfs/issues/26
  - https://github.com/astrada/google-drive-ocamlfuse/issues/240
  - https://github.com/juicedata/juicefs-csi-driver/blob/5e5a4b3b9b82c57fbd4f559bb188bab81a14aea6/docs/en/FAQs.md
  - https://github.com/Kunde21/moosefs-csi/issues/16
examples:
  - >-
    MountVolume.SetUp failed for volume "pvc-3f1a" : rpc error: code = Internal desc = fuse: device
    not found, try 'modprobe fuse' first
  - >-
    Warning VolumeResizeFailed resize volume "pvc-3f1a" by resizer "csi.example.com" failed: rpc
    error: code = Internal desc = exec: "resize2fs": executable file not found in $PATH
  - >-
    mount failed: exit status 255 Mounting command: mount Mounting arguments: -t moosefs
    mfsmaster:/kubedata /opt/mfs/kubedata Output: mount: mounting mfsmaster:/kubedata on
    /opt/mfs/kubedata failed: No such device
near_misses:
  - >-
    exec: "app": executable file not found in $PATH
causes:
  - id: fsx-lustre-client-missing
    driver: aws-fsx
    title: No such device Are the lustre modules loaded?
    operation: mount
    persistence: permanent
    confidence: likely
    patterns:
      - 'Are the lustre modules loaded?'
      - 'mount.lustre*failed: No such device'
    unless:
      - 'No such device or address'
    summary:
      en: >-
        The Lustre mount failed, likely because the node has no Lustre client module for its running
        kernel.
      ja: Lustre のマウントに失敗しました。実行中のカーネルに対応する Lustre クライアントのモジュールがノードにない可能性があります。
    confirm:
      command: lsmod | grep lustre
      en: >-
        On the pod's node, check whether the Lustre module is loaded. If the command prints nothing,
        it is not.
      ja: Pod のノードで実行します。出力がなければ、モジュールは読み込まれていません。
    fix:
      en: >-
        Use a node image that includes the Lustre client, such as Amazon Linux for FSx, or install
        the client modules for the node's exact kernel. Reboot if that installs a new kernel.
      ja: Lustre クライアントを含むノードイメージ (FSx では Amazon Linux など) を使うか、ノードのカーネルに一致するクライアントモジュールをインストールします。新しいカーネルがインストールされた場合は再起動します。
    risk:
      en: Rebooting or replacing a node stops its pods, so drain it first.
      ja: ノードの再起動や置き換えで Pod が停止するため、先に drain してください。
    sources:
      - https://github.com/whamcloud/Online-Help/issues/35
      - https://github.com/kubernetes-sigs/aws-fsx-csi-driver/issues/359
    examples:
      - >-
        mount.lustre: mount 192.0.2.10@tcp:/fs at /mnt/fs failed: No such device Are the lustre
        modules loaded? Check /etc/modprobe.conf and /proc/filesystems
    near_misses:
      - >-
        mount.lustre: mount 192.0.2.10@tcp:/fs at /mnt/fs failed: No such device or address
      - >-
        mount.lustre: mount 192.0.2.10@tcp:/fs at /mnt/fs failed: No such file or directory
  - id: azure-blob-blobfuse-missing
    driver: azure-blob
    title: '"blobfuse2": executable file not found'
    operation: mount
    persistence: permanent
    confidence: certain
    patterns:
      - '"blobfuse2": executable file not found'
      - '"blobfuse": executable file not found'
    summary:
      en: The Azure Blob mount failed because BlobFuse is not installed on the node.
      ja: Azure Blob のマウントに失敗しました。ノードに BlobFuse がインストールされていません。
    confirm:
      command: kubectl logs -n kube-system -l app=csi-blob-node -c install-blobfuse-proxy --tail=50
      en: Look for a failed or skipped installation.
      ja: インストールの失敗やスキップがないか確認します。
    fix:
      en: >-
        Upgrade the driver, or run BlobFuse in the driver's container by setting this in its chart.
      ja: ドライバーをアップグレードするか、チャートに次の値を設定して、BlobFuse をドライバーのコンテナで動かします。
      yaml: |
        # values.yaml
        node:
          enableBlobfuseProxy: false
    risk:
      en: >-
        If you disable blobfuse-proxy, restarting the driver's pod breaks the BlobFuse mounts on
        that node.
      ja: プロキシを使わない場合、ドライバーの Pod を再起動すると、そのノードの BlobFuse のマウントが切断されます。
    sources:
      - https://github.com/kubernetes-sigs/blob-csi-driver/issues/1830
      - https://github.com/kubernetes-sigs/blob-csi-driver/issues/2127
      - https://github.com/kubernetes-sigs/blob-csi-driver/issues/1940
      - https://github.com/kubernetes-sigs/blob-csi-driver/blob/0744a60b3/charts/README.md
    examples:
      - >-
        rpc error: code = Unknown desc = exec: "blobfuse2": executable file not found in $PATH
    near_misses:
      - >-
        blobfuse2: failed to start health monitor [exec: "bfusemon": executable file not found in
        $PATH]
  - id: ceph-kernel-module-missing
    driver: ceph
    title: 'modprobe: ERROR: could not insert ''rbd'''
    operation: mount
    persistence: permanent
    confidence: likely
    patterns:
      - 'Module rbd not found'
      - 'could not insert ''rbd'''
      - 'failed to load rbd kernel module'
      - 'Module ceph not found'
      - 'could not insert ''ceph'''
      - 'occurred while running modprobe args: [rbd]'
      - 'occurred while running modprobe args: [ceph]'
      - 'ceph filesystem not supported by the system'
    summary:
      en: >-
        The rbd or ceph kernel module cannot be loaded, likely because the node's kernel lacks it or
        the plugin cannot read it.
      ja: rbd または ceph カーネルモジュールをロードできません。ノードのカーネルに含まれていないか、プラグインが読み取れない可能性があります。
    confirm:
      command: lsmod | grep -E 'rbd|ceph'
      en: >-
        On the pod's node, check whether the module in the message is loaded. The command lists it
        only if it is.
      ja: Pod のノードで実行します。メッセージにあるモジュールが表示されません。
    fix:
      en: >-
        As root on every node, load the module. For CephFS, use ceph instead of rbd. If it is not
        found, install the modules of the running kernel (linux-modules-extra on Ubuntu).
      ja: すべてのノードで、root としてモジュールをロードします。CephFS では rbd の代わりに ceph を指定します。見つからない場合は、実行中のカーネルのモジュール (Ubuntu では linux-modules-extra) をインストールします。
      command: modprobe rbd
    then:
      - en: Load it at boot too.
        ja: 起動時にもロードされるようにします。
        command: echo rbd > /etc/modules-load.d/rbd.conf
    sources:
      - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Getting-Started/Prerequisites/prerequisites.md
      - https://github.com/rook/rook/issues/1677
      - https://github.com/rook/rook/issues/1110
      - https://github.com/canonical/microk8s/issues/4362
    examples:
      - >-
        modprobe failed (an error (exit status 1) occurred while running modprobe args: [rbd]):
        "modprobe: ERROR: could not insert 'rbd': Exec format error"
      - >-
        modprobe: FATAL: Module rbd not found in directory /lib/modules/5.10.110
    near_misses:
      - >-
        nbd modprobe failed (an error (exit status 1) occurred while running modprobe args: [nbd]):
        "modprobe: ERROR: could not insert 'nbd': Exec format error"
  - id: ceph-rbd-command-missing
    driver: ceph
    title: 'failed to create rbd image: executable file not found in $PATH'
    operation: provision
    persistence: permanent
    confidence: certain
    patterns:
      - 'rbd image: executable file not found'
      - 'rbd: create volume failed, err: executable file not found'
      - '"rbd": executable file not found'
    summary:
      en: >-
        The in-tree RBD plugin cannot provision the volume because kube-controller-manager has no
        rbd command.
      ja: in-tree の RBD プラグインがボリュームをプロビジョニングできません。kube-controller-manager に rbd コマンドがありません。
    confirm:
      command: kubectl get storageclass
      en: Check whether the volume's StorageClass has the provisioner kubernetes.io/rbd.
      ja: ボリュームの StorageClass のプロビジョナーが kubernetes.io/rbd になっています。
    fix:
      en: >-
        Install Ceph CSI, and recreate the PVC with a StorageClass whose provisioner is
        rbd.csi.ceph.com. Kubernetes 1.31 removed the in-tree plugin.
      ja: Ceph CSI をインストールし、プロビジョナーが rbd.csi.ceph.com の StorageClass で PVC を再作成します。in-tree プラグインは Kubernetes 1.31 で削除されました。
      by_hand: [recreate-pvc]
    risk:
      en: Recreate the PVC only while it is Pending. Deleting a Bound PVC can delete its data.
      ja: PVC の再作成は Pending の間だけにしてください。Bound の PVC を削除すると、データが消えることがあります。
    sources:
      - https://github.com/kubernetes/kubernetes/issues/38923
      - https://github.com/kubernetes/kubernetes/issues/85454
    examples:
      - >-
        Failed to provision volume with StorageClass "rbd-data": failed to create rbd image:
        executable file not found in $PATH, command output:
    near_misses:
      - >-
        exec: "mkfs.xfs": executable file not found in $PATH
  - id: ceph-rbd-command-missing-on-node
    driver: ceph
    title: 'fail to check rbd image status with: (executable file not found in $PATH)'
    operation: mount
    persistence: permanent
    confidence: certain
    patterns:
      - 'rbd: map failed executable file not found'
      - 'fail to check rbd image status with: (executable file not found'
      - 'rbd: map failed*"rbd": executable file not found'
      - 'fail to check rbd image status*"rbd": executable file not found'
      - 'MountVolume.*"rbd": executable file not found'
    overrides:
      - ceph-rbd-command-missing
    summary:
      en: >-
        The RBD volume cannot be mounted because the kubelet cannot find the rbd command on the
        node.
      ja: RBD ボリュームをマウントできません。kubelet がノードで rbd コマンドを見つけられません。
    confirm:
      command: command -v rbd
      en: On the pod's node, check whether rbd is installed. No output means that it is missing.
      ja: Pod のノードで、rbd がインストールされているかを確認します。何も出力されなければ、インストールされていません。
    fix:
      en: As root on every node, install ceph-common. A containerized kubelet needs it in its image.
      ja: すべてのノードで、root として ceph-common をインストールします。kubelet がコンテナで動く場合は、そのイメージに必要です。
      command: apt-get install -y ceph-common
    then:
      - en: Migrate to Ceph CSI, because Kubernetes 1.31 removed the in-tree RBD plugin.
        ja: in-tree の RBD プラグインは Kubernetes 1.31 で削除されたため、Ceph CSI に移行します。
    sources:
      - https://github.com/kubernetes-retired/external-storage/issues/1069
      - https://github.com/rook/rook/issues/1694
    examples:
      - >-
        MountVolume.WaitForAttach failed for volume "pvc-1f0c" : fail to check rbd image status
        with: (executable file not found in $PATH), rbd output: ()
    near_misses:
      - >-
        Failed to provision volume with StorageClass "rbd-data": failed to create rbd image:
        executable file not found in $PATH, command output:
  - id: in-tree-glusterfs-client-missing
    title: unknown filesystem type 'glusterfs'
    operation: mount
    persistence: permanent
    confidence: likely
    patterns:
      - 'unknown filesystem type ''glusterfs'''
    summary:
      en: The GlusterFS mount failed, likely because the node has no GlusterFS client.
      ja: GlusterFS のマウントに失敗しました。ノードに GlusterFS クライアントがない可能性があります。
    confirm:
      command: command -v mount.glusterfs
      en: >-
        As root on the pod's node, check whether the client is installed. The command prints nothing
        if it is missing.
      ja: Pod のノードで root として実行します。クライアントがなければ何も表示されません。
    fix:
      en: As root on every node, install glusterfs-client (glusterfs-fuse on RHEL).
      ja: すべてのノードで、root として glusterfs-client (RHEL では glusterfs-fuse) をインストールします。
      command: apt-get install -y glusterfs-client
    then:
      - en: Plan to migrate, because Kubernetes 1.26 removed the in-tree GlusterFS plugin.
        ja: in-tree の GlusterFS プラグインは Kubernetes 1.26 で削除されたため、移行を計画します。
    sources:
      - https://github.com/luxas/kubernetes-on-arm/issues/84
      - https://github.com/oomichi/try-kubernetes/issues/57
      - https://github.com/calavera/docker-volume-glusterfs/issues/26
    examples:
      - >-
        MountVolume.SetUp failed for volume "pvc-3f1a" : mount failed: exit status 32 Output: mount:
        unknown filesystem type 'glusterfs'
      - >-
        mount: unknown filesystem type 'glusterfs'
    near_misses:
      - >-
        mount: unknown filesystem type 'xfs'
  - id: filesystem-format-tool-missing
    driver: filesystem
    title: 'format of disk … failed: … errcode:(executable file not found in $PATH)'
    operation: mount
    patterns:
      - 'failed to mount volume /dev/*executable file not found'
      - 'format of disk "*" failed*executable file not found'
      - 'failed to run mkfs error: executable file not found'
    unless:
      - 'is apparently in use by the system'
    overrides:
      - filesystem-creation-failed
    summary:
      en: >-
        The driver could not create a filesystem on the volume, likely because the formatting tool
        for its fsType is not installed.
      ja: ドライバーがボリュームにファイルシステムを作成できませんでした。その fsType 用のフォーマットツールがインストールされていない可能性があります。
    confirm:
      command: ls /sbin /usr/sbin | grep mkfs
      en: >-
        Check whether a tool for the volume's filesystem type is listed. Run the command on the
        pod's node or, for a CSI driver, in the node plugin's container.
      ja: ボリュームのファイルシステム用のツールがあるか確認します。Pod のノード(CSI ドライバーではノードプラグインのコンテナ)で実行します。
    fix:
      en: >-
        Install the formatting tool on the node, such as xfsprogs for XFS or e2fsprogs for ext4. For
        a CSI driver, use a driver image that includes the tool instead. Alternatively, provision a
        new volume with an fsType that the driver supports.
      ja: フォーマットツール(XFS なら xfsprogs、ext4 なら e2fsprogs)をノードにインストールします。CSI ドライバーでは、代わりにツールを含むイメージを使います。または、ドライバーが対応する fsType で新しいボリュームをプロビジョニングします。
    risk:
      en: >-
        Once the tool is available, the driver formats the device. If the volume should already hold
        data, first stop the workload, take a snapshot and check that the PV points to the right
        disk.
      ja: ツールが使えるようになると、ドライバーはデバイスをフォーマットします。データがあるはずのボリュームなら、先にワークロードを停止してスナップショットを取り、PV が正しいディスクを指しているか確認してください。
    sources:
      - https://github.com/kubernetes/mount-utils/blob/a6241358a7bfb2d5433d18dd868d13a1ac6fe85b/mount_linux.go
      - https://github.com/charmed-kubernetes/bundle/issues/668
      - https://github.com/rook/rook/issues/2039
    examples:
      - >-
        format of disk "/dev/sdb" failed: type:("xfs")
        target:("/var/lib/kubelet/plugins/kubernetes.io/csi/pv/data/globalmount")
        options:("defaults") errcode:(executable file not found in $PATH) output:()
      - >-
        failed to mount volume /dev/rbd1 [xfs] to
        /var/lib/kubelet/plugins/ceph.rook.io/rook-ceph-system/mounts/pvc-33b4, error executable
        file not found in $PATH
    near_misses:
      - >-
        format of disk "/dev/sdb" failed: type:("ext4") errcode:(exit status 1)
  - id: iscsi-initiator-missing
    driver: iscsi
    title: 'failed to run command ''iscsiadm'': No such file or directory'
    operation: mount
    persistence: permanent
    confidence: likely
    patterns:
      - 'failed to run command ''iscsiadm'''
      - 'iscsiadm'': No such file or directory'
      - 'iscsiadm: No such file or directory'
      - 'iscsiadm: command not found'
      - 'iscsiadm: not found'
      - '"iscsiadm": executable file not found'
      - 'kubernetes.io/iscsi/*executable file not found'
      - 'iscsi: error adding node record to db: exit status 127'
    summary:
      en: >-
        The node cannot use iSCSI volumes, likely because iscsiadm (open-iscsi) is not installed on
        it.
      ja: ノードで iSCSI のボリュームを使えません。ノードに iscsiadm(open-iscsi)がインストールされていない可能性があります。
    confirm:
      command: command -v iscsiadm
      en: >-
        As root on the pod's node, check whether iscsiadm is installed. No output means that it is
        missing. If the command prints a path, the kubelet or driver is looking elsewhere.
      ja: Pod のノードで root として実行します。何も出力されなければ未インストールです。パスが表示される場合は、kubelet やドライバーが別の場所を探しています。
    fix:
      en: >-
        As root on every node, install open-iscsi (iscsi-initiator-utils on RHEL). On Talos, add the
        iscsi-tools extension instead.
      ja: すべてのノードで、root として open-iscsi (RHEL では iscsi-initiator-utils) をインストールします。Talos では、代わりに iscsi-tools 拡張機能を追加します。
      command: apt-get install -y open-iscsi
    then:
      - en: Start iscsid.
        ja: iscsid を起動します。
        command: systemctl enable --now iscsid
    sources:
      - https://github.com/kubernetes-csi/csi-driver-iscsi/issues/104
      - https://github.com/rancher-archives/rke/issues/144
      - https://github.com/democratic-csi/democratic-csi/blob/8a4a28a87f496359876655dfb0bb63715d5f2657/README.md
      - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/app/daemon.go
      - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/docs/1.12.0/deploy/install/_index.md
      - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/docs/1.12.0/advanced-resources/os-distro-specific/talos-linux-support.md
      - https://github.com/oracle/oci-cloud-controller-manager/issues/512
      - https://github.com/SynologyOpenSource/synology-csi/issues/111
      - https://github.com/siderolabs/talos/issues/7795
      - https://github.com/k3s-io/k3s/issues/6803
    examples:
      - >-
        rpc error: code = Internal desc = chroot: failed to run command 'iscsiadm': No such file or
        directory
      - >-
        MountVolume.WaitForAttach failed for volume "iscsi-pv" (UniqueName:
        "kubernetes.io/iscsi/10.0.0.5:iqn.2014-12.com.example:target00:0") pod "db-0" : executable
        file not found in $PATH
    near_misses:
      - >-
        iscsiadm: No session found.
  - id: iscsi-transport-missing
    driver: iscsi
    title: iSCSI driver not found. Please make sure it is loaded
    operation: mount
    persistence: permanent
    confidence: likely
    patterns:
      - 'iSCSI driver not found. Please make sure it is loaded'
      - 'iscsiadm: Failed to load module tcp'
      - 'Could not load transport tcp'
      - 'Module iscsi_tcp not found'
      - 'iSCSI driver tcp is not loaded'
    summary:
      en: >-
        The iSCSI login failed, likely because the iscsi_tcp kernel module is not loaded on the
        node.
      ja: iSCSI のログインに失敗しました。ノードに iscsi_tcp カーネルモジュールがロードされていない可能性があります。
    confirm:
      command: lsmod | grep iscsi_tcp
      en: >-
        On the pod's node, check whether iscsi_tcp is loaded. No output means that it is not loaded,
        unless it is built into the kernel.
      ja: Pod のノードで実行します。何も出力されなければ、カーネルに組み込まれている場合を除き、モジュールがロードされていません。
    fix:
      en: >-
        As root on every node, load the module. If it is not found, install the modules of the
        running kernel (linux-modules-extra on Ubuntu).
      ja: すべてのノードで、root としてモジュールをロードします。見つからない場合は、実行中のカーネルのモジュール (Ubuntu では linux-modules-extra) をインストールします。
      command: modprobe iscsi_tcp
    then:
      - en: Load it at boot too.
        ja: 起動時にもロードされるようにします。
        command: echo iscsi_tcp > /etc/modules-load.d/iscsi_tcp.conf
      - en: >-
          For a containerized kubelet, also bind-mount the host's iscsiadm, /etc/iscsi,
          /var/lib/iscsi and /lib/modules.
        ja: kubelet がコンテナで動く場合は、ホストの iscsiadm、/etc/iscsi、/var/lib/iscsi、/lib/modules もバインドマウントします。
    sources:
      - https://github.com/open-iscsi/open-iscsi/blob/bc236140ff0f0b66c18c0064fdebe5916c32c5da/usr/iscsi_err.c
      - https://github.com/openebs/openebs/issues/3273
      - https://github.com/coreos/bugs/issues/1415
      - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/docs/1.12.0/deploy/install/_index.md
      - https://github.com/longhorn/longhorn/issues/4441
    examples:
      - >-
        failed to get any path for iscsi disk, last err seen: iscsi: failed to attach disk: Error:
        iscsiadm: initiator reported error (12 - iSCSI driver not found. Please make sure it is
        loaded, and retry the operation)
    near_misses:
      - >-
        scsi host18: iSCSI Initiator over TCP/IP
  - id: synology-iscsiadm-not-found
    driver: iscsi
    title: 'Failed to login with target iqn … chroot: can''t execute ''/usr/bin/env'''
    operation: mount
    persistence: permanent
    confidence: likely
    patterns:
      - 'Failed to login with target iqn*chroot: can''t execute'
      - 'Failed in discovery of the target: chroot: can''t execute'
      - 'Failed to login with target iqn*iscsiadm'': No such file or directory'
      - 'Failed in discovery of the target*iscsiadm'': No such file or directory'
    overrides:
      - iscsi-initiator-missing
    summary:
      en: >-
        The Synology CSI driver cannot run iscsiadm, likely because open-iscsi is not installed on
        the node or is in an unusual path.
      ja: Synology CSI ドライバーが iscsiadm を実行できません。ノードに open-iscsi がないか、通常と異なるパスにある可能性があります。
    confirm:
      command: command -v iscsiadm
      en: >-
        As root on the pod's node, check whether iscsiadm is installed. No output means that it is
        missing. If the command prints a path, the driver is looking elsewhere.
      ja: Pod のノードで root として実行します。何も出力されなければ未インストールです。パスが表示される場合は、ドライバーが別の場所を探しています。
    fix:
      en: >-
        As root on every node, install open-iscsi (iscsi-initiator-utils on RHEL). On Talos, add the
        iscsi-tools extension instead.
      ja: すべてのノードで、root として open-iscsi (RHEL では iscsi-initiator-utils) をインストールします。Talos では、代わりに iscsi-tools 拡張機能を追加します。
      command: apt-get install -y open-iscsi
    then:
      - en: Start iscsid.
        ja: iscsid を起動します。
        command: systemctl enable --now iscsid
      - en: If it is already installed, set the node plugin's --iscsiadm-path flag to its location.
        ja: インストール済みの場合は、ノードプラグインの --iscsiadm-path フラグにその場所を指定します。
    sources:
      - https://github.com/SynologyOpenSource/synology-csi/issues/111
      - https://github.com/siderolabs/talos/issues/7795
    examples:
      - >-
        Failed to login with target iqn [iqn.2000-01.com.synology:nas.pvc-3aef], err: chroot: can't
        execute '/usr/bin/env': No such file or directory
      - >-
        Failed to login with target iqn [iqn.2000-01.com.synology:nas.pvc-3aef], err: env: can't
        execute 'iscsiadm': No such file or directory
    near_misses:
      - >-
        chroot: failed to run command 'iscsiadm': No such file or directory
  - id: democratic-csi-iscsiadm-not-found
    driver: truenas
    title: 'chroot: failed to run command ''iscsiadm'': No such file or directory'
    operation: mount
    persistence: permanent
    confidence: likely
    patterns:
      - 'failed to run command ''iscsiadm'''
      - 'iscsiadm'': No such file or directory'
      - 'iscsiadm: No such file or directory'
      - 'iscsiadm: command not found'
      - 'iscsiadm: not found'
      - '"iscsiadm": executable file not found'
    context:
      - 'democratic-csi'
    overrides:
      - iscsi-initiator-missing
    summary:
      en: >-
        democratic-csi cannot run iscsiadm, likely because open-iscsi is not installed on the node
        or is in an unusual path.
      ja: democratic-csi が iscsiadm を実行できません。ノードに open-iscsi がないか、通常と異なるパスにある可能性があります。
    confirm:
      command: command -v iscsiadm
      en: >-
        As root on the pod's node, check whether iscsiadm is installed. No output means that it is
        missing. If the command prints a path, the driver is looking elsewhere.
      ja: Pod のノードで root として実行します。何も出力されなければ未インストールです。パスが表示される場合は、ドライバーが別の場所を探しています。
    fix:
      en: As root on every node, install open-iscsi (iscsi-initiator-utils on RHEL).
      ja: すべてのノードで、root として open-iscsi (RHEL では iscsi-initiator-utils) をインストールします。
      command: apt-get install -y open-iscsi
    then:
      - en: Start iscsid.
        ja: iscsid を起動します。
        command: systemctl enable --now iscsid
      - en: >-
          On Talos, add the iscsi-tools extension instead. In the node plugin, enable hostPID and
          set ISCSIADM_HOST_STRATEGY=nsenter and ISCSIADM_HOST_PATH=/usr/local/sbin/iscsiadm.
        ja: Talos では、代わりに iscsi-tools 拡張機能を追加します。ノードプラグインで hostPID を有効にし、ISCSIADM_HOST_STRATEGY=nsenter と ISCSIADM_HOST_PATH=/usr/local/sbin/iscsiadm を設定します。
        alternative: true
    sources:
      - https://github.com/democratic-csi/democratic-csi/blob/8a4a28a87f496359876655dfb0bb63715d5f2657/README.md
    examples:
      - >-
        driver org.democratic-csi.iscsi: rpc error: code = Internal desc = chroot: failed to run
        command 'iscsiadm': No such file or directory
    near_misses:
      - >-
        chroot: failed to run command 'iscsiadm': No such file or directory
  - id: linstor-drbd-module-missing
    driver: linstor
    title: 'Satellite … does not support the following layers: [DRBD]'
    operation: start-driver
    persistence: permanent
    confidence: likely
    patterns:
      - 'does not support the following layers: [DRBD'
      - 'Could not load DRBD kernel modules'
      - 'Could not find the expexted *.ko'
      - 'could not insert module ./drbd'
      - 'SORRY, kernel makefile not found'
      - 'could not insert ''drbd'''
    summary:
      en: >-
        LINSTOR cannot use the node, likely because the DRBD 9 kernel module could not be built or
        loaded there.
      ja: LINSTOR がノードを使用できません。そのノードで DRBD 9 のカーネルモジュールをビルドまたはロードできなかった可能性があります。
    confirm:
      command: cat /proc/drbd
      en: >-
        On the node, check that the DRBD version is 9. If it is not, read the satellite pod's
        drbd-module-loader log.
      ja: ノードで実行します。バージョン 9 が表示される必要があります。表示されなければ、サテライトの Pod の drbd-module-loader のログを確認します。
    fix:
      en: >-
        Install linux-headers or kernel-devel for the running kernel, unload DRBD 8.4 if it is
        loaded, and restart the satellite pod. For a new kernel, update the loader image. If the log
        says "Key was rejected", sign the module and enroll the key. On Talos, add the drbd
        extension.
      ja: 実行中のカーネル用の linux-headers または kernel-devel をインストールし、DRBD 8.4 がロードされていればアンロードして、サテライトの Pod を再起動します。新しいカーネルではローダーのイメージを更新します。Key was rejected の場合はモジュールに署名して鍵を登録します。Talos では drbd 拡張を追加します。
    risk:
      en: >-
        Unloading the DRBD module or rebooting the node interrupts the node's volumes. Drain the
        node first, and uncordon it afterward.
      ja: DRBD モジュールのアンロードやノードの再起動は、ノードのボリュームを中断します。先にノードをドレインし、作業後に uncordon してください。
    sources:
      - https://github.com/piraeusdatastore/piraeus-operator/issues/134
      - https://github.com/piraeusdatastore/piraeus-operator/issues/289
      - https://github.com/piraeusdatastore/piraeus-operator/issues/858
      - https://github.com/piraeusdatastore/piraeus/issues/25
      - https://github.com/kvaps/kube-linstor/issues/14
      - https://github.com/piraeusdatastore/piraeus-operator/blob/0ef32285b13b0a3cd22e0a3b7a09f3becd9cb9ec/docs/how-to/secure-boot.md
      - https://github.com/LINBIT/drbd/issues/98
    examples:
      - >-
        failed to provision volume with StorageClass "fast": rpc error: code = Internal desc =
        CreateVolume failed for pvc-7757: Message: 'Satellite 'n2' does not support the following
        layers: [DRBD]'
      - >-
        Could not find the expexted *.ko, see stderr for more details
      - >-
        Could not load DRBD kernel modules
      - >-
        modprobe: ERROR: could not insert 'drbd': Key was rejected by service
    near_misses:
      - >-
        DRBD version loaded: version: 9.2.8
  - id: longhorn-iscsiadm-missing
    driver: longhorn
    title: please make sure you have iscsiadm/open-iscsi installed on the host
    operation: mount
    persistence: permanent
    confidence: likely
    patterns:
      - 'please make sure you have iscsiadm/open-iscsi installed on the host'
      - 'environment check failed*iscsiadm: No such file or directory'
    overrides:
      - iscsi-initiator-missing
    summary:
      en: >-
        Longhorn cannot start on a node, likely because iscsiadm (open-iscsi) is not installed
        there.
      ja: Longhorn がノードで起動できません。そのノードに iscsiadm(open-iscsi)がインストールされていない可能性があります。
    confirm:
      command: command -v iscsiadm
      en: >-
        As root on the node where longhorn-manager fails, check whether iscsiadm is installed. No
        output means that it is missing.
      ja: longhorn-manager が失敗しているノードで root として実行します。何も出力されなければ未インストールです。
    fix:
      en: >-
        As root on every node, install open-iscsi (iscsi-initiator-utils on RHEL). On Talos, add the
        iscsi-tools extension instead.
      ja: すべてのノードで、root として open-iscsi (RHEL では iscsi-initiator-utils) をインストールします。Talos では、代わりに iscsi-tools 拡張機能を追加します。
      command: apt-get install -y open-iscsi
    then:
      - en: Start iscsid.
        ja: iscsid を起動します。
        command: systemctl enable --now iscsid
    sources:
      - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/app/daemon.go
      - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/docs/1.12.0/deploy/install/_index.md
      - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/docs/1.12.0/advanced-resources/os-distro-specific/talos-linux-support.md
    examples:
      - >-
        level=fatal msg="Error starting manager: failed to check environment, please make sure you
        have iscsiadm/open-iscsi installed on the host"
      - >-
        Error starting manager: environment check failed: failed to execute: nsenter [iscsiadm
        --version], output , stderr nsenter: failed to execute iscsiadm: No such file or directory
    near_misses:
      - >-
        iscsiadm: No session found.
  - id: nfs-kernel-module-missing
    driver: nfs
    title: 'mount.nfs: No such device'
    operation: mount
    persistence: permanent
    confidence: likely
    patterns:
      - 'mount.nfs: No such device'
      - 'mount.nfs4: No such device'
    summary:
      en: The NFS mount failed, likely because the node's kernel cannot load the nfs module.
      ja: NFS のマウントに失敗しました。ノードのカーネルが nfs モジュールを読み込めない可能性があります。
    confirm:
      command: grep -w -e nfs -e nfs4 /proc/filesystems
      en: >-
        On the pod's node, check whether the kernel supports NFS. No output means that the module is
        not loaded.
      ja: Pod のノードで、カーネルが NFS に対応しているか確認します。何も出力されなければ、モジュールは読み込まれていません。
    fix:
      en: >-
        As root on every node, load the module. If it is not found, install the modules of the
        running kernel (linux-modules-extra on Ubuntu).
      ja: すべてのノードで、root としてモジュールをロードします。見つからない場合は、実行中のカーネルのモジュール (Ubuntu では linux-modules-extra) をインストールします。
      command: modprobe nfs
    then:
      - en: Load it at boot too.
        ja: 起動時にもロードされるようにします。
        command: echo nfs > /etc/modules-load.d/nfs.conf
    sources:
      - https://github.com/ehough/docker-nfs-server/issues/1
      - https://askubuntu.com/questions/1316629/wsl2-mounting-nfs-mount-nfs-no-such-device
    examples:
      - >-
        MountVolume.SetUp failed for volume "data" : mount failed: exit status 32 Mounting command:
        mount Mounting arguments: -t nfs 10.0.0.5:/export
        /var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~nfs/data Output: mount.nfs: No such device
    near_misses:
      - >-
        mount error(19): No such device
  - id: nfs-or-smb-helper-missing
    driver: nfs
    title: bad option; for several filesystems (e.g. nfs, cifs)
    operation: mount
    patterns:
      - 'bad option; for several filesystems'
    summary:
      en: >-
        The mount failed, likely because the node lacks the client for this network filesystem,
        usually NFS or SMB.
      ja: マウントに失敗しました。このネットワークファイルシステム(多くは NFS か SMB)のクライアントがノードにない可能性があります。
    confirm:
      command: ls /sbin | grep '^mount'
      en: >-
        On the pod's node, check which mount helpers are installed. NFS needs mount.nfs, and SMB
        needs mount.cifs.
      ja: Pod のノードで実行します。NFS には mount.nfs、SMB には mount.cifs が必要です。
    fix:
      en: >-
        As root on every node, install nfs-common (nfs-utils on RHEL). For SMB, install cifs-utils
        instead.
      ja: すべてのノードで、root として nfs-common (RHEL では nfs-utils) をインストールします。SMB では、代わりに cifs-utils をインストールします。
      command: apt-get install -y nfs-common
    sources:
      - https://github.com/rancher/rancher/issues/25169
    examples:
      - >-
        mount: /mnt/data: bad option; for several filesystems (e.g. nfs, cifs) you might need a
        /sbin/mount.<type> helper program.
    near_misses:
      - >-
        mount: /mnt/data: wrong fs type, bad option, bad superblock on /dev/sdb, missing codepage or
        helper program, or other error.
  - id: mayastor-nvme-tcp-missing
    driver: openebs
    title: Failed to detect nvme_tcp kernel module
    operation: start-driver
    persistence: permanent
    confidence: certain
    patterns:
      - 'Failed to detect nvme_tcp kernel module'
    summary:
      en: Mayastor's CSI node plugin cannot start because the nvme_tcp kernel module is not loaded.
      ja: nvme_tcp カーネルモジュールが読み込まれていないため、Mayastor の CSI ノードプラグインを起動できません。
    confirm:
      command: ls /sys/module/nvme_tcp
      en: On the node, check whether the nvme_tcp module is loaded. An error means that it is not.
      ja: ノードで実行します。エラーになれば、モジュールは読み込まれていません。
    fix:
      en: >-
        As root on every node, load the module. If it is not found, install the modules of the
        running kernel (linux-modules-extra on Ubuntu).
      ja: すべてのノードで、root としてモジュールをロードします。見つからない場合は、実行中のカーネルのモジュール (Ubuntu では linux-modules-extra) をインストールします。
      command: modprobe nvme_tcp
    then:
      - en: Load it at boot too.
        ja: 起動時にもロードされるようにします。
        command: echo nvme_tcp > /etc/modules-load.d/nvme_tcp.conf
    sources:
      - https://github.com/openebs/mayastor-control-plane/blob/c02e0cb7798e1f16f632c1cebfeacb19d299554d/control-plane/csi-driver/src/bin/node/main_.rs
      - https://github.com/openebs/website/blob/2eda012ce1a092a4afbe064635d980231b2ee025/docs/main/quickstart-guide/prerequisites.md
    examples:
      - >-
        Error: Failed to detect nvme_tcp kernel module. Run `modprobe nvme_tcp` to load the kernel
        module. No such file or directory (os error 2)
    near_misses:
      - >-
        INFO io_engine: kernel nvme initiator multipath support: yes
  - id: smb-client-missing
    driver: smb
    title: you might need a /sbin/mount.<type> helper program
    operation: mount
    persistence: permanent
    confidence: likely
    patterns:
      - '-t cifs*you might need a /sbin/mount.'
      - '-t cifs*wrong fs type, bad option'
      - 'bad superblock on //'
      - 'bad option; for several filesystems*you might need a /sbin/mount.'
    context:
      - '-t cifs'
      - 'kubernetes.io~azure-file'
      - 'bad superblock on //'
    unless:
      - '-t nfs'
      - 'kubernetes.io~nfs'
    summary:
      en: The SMB mount failed, likely because the node has no mount.cifs helper.
      ja: SMB のマウントに失敗しました。ノードに mount.cifs がない可能性があります。
    confirm:
      command: command -v mount.cifs
      en: >-
        On the pod's node, check whether mount.cifs is installed. No output means that it is
        missing.
      ja: Pod のノードで実行します。出力がなければ、mount.cifs がありません。
    fix:
      en: As root on every node, install cifs-utils.
      ja: すべてのノードで、root として cifs-utils をインストールします。
      command: apt-get install -y cifs-utils
    sources:
      - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/124504f42c788be6bb797a7bc30555ba0abd730e/support/azure/azure-storage/files/connectivity/files-troubleshoot-smb-connectivity.md
    examples:
      - >-
        Mounting arguments: -t cifs //files/share /mnt Output: mount: /mnt: bad option; for several
        filesystems (e.g. nfs, cifs) you might need a /sbin/mount.<type> helper program.
    near_misses:
      - >-
        Mounting arguments: -t nfs 10.0.0.5:/export /mnt Output: mount: /mnt: bad option; for
        several filesystems (e.g. nfs, cifs) you might need a /sbin/mount.<type> helper program.
  - id: smb-kernel-module-missing
    driver: smb
    title: cifs filesystem not supported by the system
    operation: mount
    persistence: permanent
    confidence: certain
    patterns:
      - 'cifs filesystem not supported by the system'
      - 'unknown filesystem type ''cifs'''
      - 'mount error(19): No such device'
      - 'Module cifs not found in directory'
    summary:
      en: The SMB mount failed because the node's kernel has no cifs module loaded.
      ja: SMB のマウントに失敗しました。ノードのカーネルに cifs モジュールがロードされていません。
    confirm:
      command: grep cifs /proc/filesystems
      en: >-
        On the pod's node, check whether the cifs module is loaded. No output means that it is not.
      ja: Pod のノードで実行します。出力がなければ、モジュールはロードされていません。
    fix:
      en: >-
        As root on every node, load the module. If it is not found, install the modules of the
        running kernel (linux-modules-extra on Ubuntu).
      ja: すべてのノードで、root としてモジュールをロードします。見つからない場合は、実行中のカーネルのモジュール (Ubuntu では linux-modules-extra) をインストールします。
      command: modprobe cifs
    then:
      - en: Load it at boot too.
        ja: 起動時にもロードされるようにします。
        command: echo cifs > /etc/modules-load.d/cifs.conf
    sources:
      - https://github.com/piastry/cifs-utils/blob/25ba696/mount.cifs.c
      - https://github.com/kubernetes-csi/csi-driver-smb/issues/680
      - https://github.com/kubernetes-csi/csi-driver-smb/issues/699
      - https://github.com/kubernetes/minikube/issues/1739
    examples:
      - >-
        MountVolume.MountDevice failed for volume "pv-smb" : rpc error: code = Internal desc =
        volume(v1) mount "//files.example.com/share" on "/var/lib/kubelet/plugins/globalmount"
        failed with mount failed: exit status 32 Mounting arguments: -t cifs -o dir_mode=0777
        Output: mount error: cifs filesystem not supported by the system mount error(19): No such
        device
    near_misses:
      - >-
        mount error(2): No such file or directory
  - id: lvm-kernel-module-missing
    driver: topolvm
    title: Required device-mapper target(s) not detected in your kernel
    operation: provision
    persistence: permanent
    confidence: certain
    patterns:
      - 'Required device-mapper target(s) not detected in your kernel'
      - 'Module dm-thin-pool not found'
      - 'Cannot read thin-pool target version'
    summary:
      en: >-
        LVM cannot create the volume because the node has not loaded the device-mapper kernel module
        that it needs.
      ja: 必要な device-mapper のカーネルモジュールがノードにロードされていないため、LVM がボリュームを作成できません。
    confirm:
      command: lsmod | grep dm_
      en: >-
        On the storage node, check whether dm_thin_pool or dm_snapshot is loaded. A module that is
        not listed is not loaded.
      ja: ストレージノードで実行します。該当するモジュールが表示されません。
    fix:
      en: >-
        As root on every node, load the module. If the message names the snapshot target, use
        dm_snapshot. On Talos, add it to machine.kernel.modules instead.
      ja: すべてのノードで、root としてモジュールをロードします。メッセージが snapshot ターゲットを示す場合は dm_snapshot を指定します。Talos では、代わりに machine.kernel.modules に追加します。
      command: modprobe dm_thin_pool
    then:
      - en: Load it at boot too.
        ja: 起動時にもロードされるようにします。
        command: echo dm_thin_pool > /etc/modules-load.d/dm_thin_pool.conf
    sources:
      - https://github.com/siderolabs/talos/issues/7695
      - https://github.com/gluster/gluster-kubernetes/issues/19
      - https://github.com/piraeusdatastore/piraeus-operator/issues/289
    examples:
      - >-
        thin-pool: Required device-mapper target(s) not detected in your kernel.
    near_misses:
      - >-
        Thin pool volume with chunk size 64.00 KiB can address at most 15.81 TiB of data.

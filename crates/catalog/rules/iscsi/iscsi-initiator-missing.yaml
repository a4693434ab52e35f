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
    The node cannot use iSCSI volumes, likely because iscsiadm (open-iscsi) is not installed on it.
  ja: ノードで iSCSI のボリュームを使えません。ノードに iscsiadm(open-iscsi)がインストールされていない可能性があります。
explanation:
  en: >-
    The kubelet and most iSCSI CSI drivers run the node's own iscsiadm. If the node or the kubelet
    runs in a VM or container, iscsiadm must be installed there, not on the host. The error also
    appears if iscsiadm is in an unusual path.
  ja: kubelet と多くの iSCSI 用 CSI ドライバーは、ノードの iscsiadm を実行します。ノードや kubelet が VM やコンテナで動いている場合は、ホストではなくその中に iscsiadm が必要です。iscsiadm が通常と異なるパスにある場合にも発生します。
confirm:
  command: command -v iscsiadm
  en: >-
    As root on the pod's node, check whether iscsiadm is installed. No output means that it is
    missing. If the command prints a path, the kubelet or driver is looking elsewhere.
  ja: Pod のノードで root として実行します。何も出力されなければ未インストールです。パスが表示される場合は、kubelet やドライバーが別の場所を探しています。
fix:
  en: >-
    On every node, install open-iscsi (Debian, Ubuntu) or iscsi-initiator-utils (RHEL), and enable
    and start iscsid. If you cannot install packages on the nodes, use a node image that includes
    open-iscsi (on Talos, add the iscsi-tools extension).
  ja: すべてのノードに open-iscsi(Debian、Ubuntu)または iscsi-initiator-utils(RHEL)をインストールし、iscsid を有効化して起動する。ノードにパッケージをインストールできない場合は、open-iscsi を含むノードイメージを使います(Talos では iscsi-tools 拡張を追加します)。
lesson: volumes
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
    "kubernetes.io/iscsi/10.0.0.5:iqn.2014-12.com.example:target00:0") pod "db-0" : executable file
    not found in $PATH
near_misses:
  - >-
    iscsiadm: No session found.

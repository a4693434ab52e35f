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
  - 'please make sure you have iscsiadm/open-iscsi installed on the host'
  - 'iscsi: error adding node record to db: exit status 127'
  - 'Failed to login with target iqn*chroot: can''t execute'
  - 'Failed in discovery of the target: chroot: can''t execute'
summary:
  en: >-
    The node cannot use iSCSI or Longhorn volumes, likely because iscsiadm (open-iscsi) is not
    installed on it.
  ja: ノードで iSCSI や Longhorn のボリュームを使えません。ノードに iscsiadm(open-iscsi)がインストールされていない可能性があります。
explanation:
  en: >-
    The kubelet, Longhorn and most iSCSI CSI drivers run the node's own iscsiadm, and
    longhorn-manager exits without it. The error also appears if the node or kubelet is a container
    that lacks iscsiadm, as in kind and k3d, or if iscsiadm is in an unusual path, as on Talos and
    NixOS.
  ja: kubelet、Longhorn、多くの iSCSI 用 CSI ドライバーはノードの iscsiadm を実行し、longhorn-manager は実行できないと終了します。kind や k3d のようにノードや kubelet が iscsiadm のないコンテナである場合や、Talos や NixOS のようにパスが通常と異なる場合にも発生します。
confirm:
  command: command -v iscsiadm
  en: >-
    As root on the pod's node, check whether iscsiadm is installed. No output means that it is
    missing. If the command prints a path, the driver is looking elsewhere.
  ja: Pod のノードで root として実行します。何も出力されなければ未インストールです。パスが表示される場合は、ドライバーが別の場所を探しています。
fix:
  en: >-
    On every node, install open-iscsi (Debian, Ubuntu) or iscsi-initiator-utils (RHEL), and enable
    and start iscsid. On Talos, add the iscsi-tools extension. If you use democratic-csi on Talos,
    also enable hostPID and set ISCSIADM_HOST_STRATEGY=nsenter and
    ISCSIADM_HOST_PATH=/usr/local/sbin/iscsiadm in its node plugin. For the Synology CSI driver, set
    --iscsiadm-path to the location of iscsiadm. Instead of kind or k3d, use a cluster whose nodes
    are VMs.
  ja: すべてのノードに open-iscsi(Debian、Ubuntu)または iscsi-initiator-utils(RHEL)をインストールし、iscsid を有効化して起動する。Talos では iscsi-tools 拡張を追加し、democratic-csi には hostPID とともに ISCSIADM_HOST_STRATEGY=nsenter と ISCSIADM_HOST_PATH=/usr/local/sbin/iscsiadm を設定します。Synology CSI では --iscsiadm-path を設定します。kind や k3d では、代わりに VM のノードを使います。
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
  - >-
    level=fatal msg="Error starting manager: failed to check environment, please make sure you have
    iscsiadm/open-iscsi installed on the host"
  - >-
    Failed to login with target iqn [iqn.2000-01.com.synology:nas.pvc-3aef], err: chroot: can't
    execute '/usr/bin/env': No such file or directory
near_misses:
  - >-
    iscsiadm: No session found.

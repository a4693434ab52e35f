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
    The Synology CSI driver cannot run iscsiadm, likely because open-iscsi is not installed on the
    node or is in an unusual path.
  ja: Synology CSI ドライバーが iscsiadm を実行できません。ノードに open-iscsi がないか、通常と異なるパスにある可能性があります。
explanation:
  en: >-
    The driver logs in to the iSCSI target with the node's own iscsiadm. It cannot find the command
    if open-iscsi is missing, or if the operating system keeps it in an unusual path, as Talos and
    NixOS do.
  ja: ドライバーは、ノードの iscsiadm で iSCSI ターゲットにログインします。open-iscsi がない場合や、Talos や NixOS のように通常と異なるパスにある場合は、コマンドが見つかりません。
confirm:
  command: command -v iscsiadm
  en: >-
    As root on the pod's node, check whether iscsiadm is installed. No output means that it is
    missing. If the command prints a path, the driver is looking elsewhere.
  ja: Pod のノードで root として実行します。何も出力されなければ未インストールです。パスが表示される場合は、ドライバーが別の場所を探しています。
fix:
  en: >-
    If iscsiadm is missing, install open-iscsi (Debian, Ubuntu), iscsi-initiator-utils (RHEL) or the
    iscsi-tools extension (Talos) on every node, and enable and start iscsid. If it is installed,
    set the node plugin's --iscsiadm-path flag to its location.
  ja: iscsiadm がなければ、すべてのノードに open-iscsi(Debian、Ubuntu)、iscsi-initiator-utils(RHEL)、または iscsi-tools 拡張(Talos)をインストールし、iscsid を有効化して起動する。インストール済みであれば、ノードプラグインの --iscsiadm-path フラグにその場所を設定します。
lesson: volumes
sources:
  - https://github.com/SynologyOpenSource/synology-csi/issues/111
  - https://github.com/siderolabs/talos/issues/7795
examples:
  - >-
    Failed to login with target iqn [iqn.2000-01.com.synology:nas.pvc-3aef], err: chroot: can't
    execute '/usr/bin/env': No such file or directory
  - >-
    Failed to login with target iqn [iqn.2000-01.com.synology:nas.pvc-3aef], err: env: can't execute
    'iscsiadm': No such file or directory
near_misses:
  - >-
    chroot: failed to run command 'iscsiadm': No such file or directory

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
    democratic-csi cannot run iscsiadm, likely because open-iscsi is not installed on the node or is
    in an unusual path.
  ja: democratic-csi が iscsiadm を実行できません。ノードに open-iscsi がないか、通常と異なるパスにある可能性があります。
explanation:
  en: >-
    The node plugin logs in to the iSCSI target with the node's own iscsiadm. It cannot find the
    command if open-iscsi is missing, or if the operating system keeps it in an unusual path, as
    Talos does.
  ja: ノードプラグインは、ノードの iscsiadm で iSCSI ターゲットにログインします。open-iscsi がない場合や、Talos のように通常と異なるパスにある場合は、コマンドが見つかりません。
confirm:
  command: command -v iscsiadm
  en: >-
    As root on the pod's node, check whether iscsiadm is installed. No output means that it is
    missing. If the command prints a path, the driver is looking elsewhere.
  ja: Pod のノードで root として実行します。何も出力されなければ未インストールです。パスが表示される場合は、ドライバーが別の場所を探しています。
fix:
  en: >-
    On every node, install open-iscsi (Debian, Ubuntu) or iscsi-initiator-utils (RHEL), and enable
    and start iscsid. On Talos, add the iscsi-tools extension instead. Then, in the node plugin on
    Talos, enable hostPID and set ISCSIADM_HOST_STRATEGY=nsenter and
    ISCSIADM_HOST_PATH=/usr/local/sbin/iscsiadm.
  ja: すべてのノードに open-iscsi(Debian、Ubuntu)または iscsi-initiator-utils(RHEL)をインストールし、iscsid を有効化して起動する。Talos では、代わりに iscsi-tools 拡張を追加し、ノードプラグインで hostPID を有効にして、ISCSIADM_HOST_STRATEGY=nsenter と ISCSIADM_HOST_PATH=/usr/local/sbin/iscsiadm を設定します。
lesson: volumes
sources:
  - https://github.com/democratic-csi/democratic-csi/blob/8a4a28a87f496359876655dfb0bb63715d5f2657/README.md
examples:
  - >-
    driver org.democratic-csi.iscsi: rpc error: code = Internal desc = chroot: failed to run command
    'iscsiadm': No such file or directory
near_misses:
  - >-
    chroot: failed to run command 'iscsiadm': No such file or directory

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
    Longhorn cannot start on a node, likely because iscsiadm (open-iscsi) is not installed there.
  ja: Longhorn がノードで起動できません。そのノードに iscsiadm(open-iscsi)がインストールされていない可能性があります。
explanation:
  en: >-
    Longhorn attaches volumes over iSCSI with the node's own iscsiadm. longhorn-manager checks for
    it at startup, and exits if it cannot run it. Minimal node images, and nodes that are containers
    (kind, k3d), often lack it.
  ja: Longhorn はノードの iscsiadm を使い、iSCSI でボリュームをアタッチします。longhorn-manager は起動時にこれを確認し、実行できなければ終了します。最小構成のノードイメージや、コンテナのノード(kind、k3d)には含まれていないことがよくあります。
confirm:
  command: command -v iscsiadm
  en: >-
    As root on the node where longhorn-manager fails, check whether iscsiadm is installed. No output
    means that it is missing.
  ja: longhorn-manager が失敗しているノードで root として実行します。何も出力されなければ未インストールです。
fix:
  en: >-
    On every node, install open-iscsi (Debian, Ubuntu) or iscsi-initiator-utils (RHEL), and enable
    and start iscsid. If the nodes have no package manager, use a node image that includes
    open-iscsi (on Talos, add the iscsi-tools extension).
  ja: すべてのノードに open-iscsi(Debian、Ubuntu)または iscsi-initiator-utils(RHEL)をインストールし、iscsid を有効化して起動する。ノードにパッケージマネージャーがない場合は、open-iscsi を含むノードイメージを使います(Talos では iscsi-tools 拡張を追加します)。
lesson: volumes
sources:
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/app/daemon.go
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/docs/1.12.0/deploy/install/_index.md
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/docs/1.12.0/advanced-resources/os-distro-specific/talos-linux-support.md
examples:
  - >-
    level=fatal msg="Error starting manager: failed to check environment, please make sure you have
    iscsiadm/open-iscsi installed on the host"
  - >-
    Error starting manager: environment check failed: failed to execute: nsenter [iscsiadm
    --version], output , stderr nsenter: failed to execute iscsiadm: No such file or directory
near_misses:
  - >-
    iscsiadm: No session found.

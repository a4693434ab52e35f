title: 'iscsiadm: can not connect to iSCSI daemon (111)'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'can not connect to iSCSI daemon'
  - 'could not connect to iscsid'
  - 'could not communicate to iscsid'
  - 'iscsid is not running'
  - 'iscsiadm: read error*daemon died'
  - 'failed to find iscsid pid for nsenter'
  - 'Cannot perform discovery. Initiatorname required'
  - 'iqn*nsenter: cannot open /proc//ns/'
summary:
  en: iscsiadm cannot communicate with iscsid, likely because the daemon is not running on the node.
  ja: iscsiadm が iscsid と通信できません。ノードでデーモンが動作していない可能性があります。
explanation:
  en: >-
    Every iSCSI login goes through iscsid. The daemon may be disabled, or may fail to start without
    /etc/iscsi/initiatorname.iscsi. Even if iscsid is running, a CSI node plugin cannot reach it
    without host networking, or with an iscsiadm of an incompatible version. initiatorname.iscsi
    needs InitiatorName= and a unique name from iscsi-iname.
  ja: iSCSI のログインはすべて iscsid を経由します。iscsid が無効になっているか、/etc/iscsi/initiatorname.iscsi がなくて起動できないことがあります。iscsid が動作していても、CSI ノードプラグインがホストネットワークを使っていない場合や、iscsiadm のバージョンに互換性がない場合は通信できません。initiatorname.iscsi には、InitiatorName= に続けて iscsi-iname で生成した一意の名前を書きます。
confirm:
  command: systemctl status iscsid
  en: On the pod's node, check whether the iscsid service is active, and read its last log lines.
  ja: Pod のノードで実行します。サービスが active かどうかと、ログの最後の数行を確認します。
fix:
  en: >-
    Start iscsid on every node. If it is already running, enable hostNetwork for the node plugin and
    make it use the host's iscsiadm.
  ja: すべてのノードで iscsid を起動します。すでに動作している場合は、ノードプラグインで hostNetwork を有効にし、ホストの iscsiadm を使うようにします。
  command: sudo systemctl enable --now iscsid
lesson: volumes
sources:
  - https://github.com/open-iscsi/open-iscsi/blob/bc236140ff0f0b66c18c0064fdebe5916c32c5da/usr/iscsid_req.c
  - https://github.com/open-iscsi/open-iscsi/blob/bc236140ff0f0b66c18c0064fdebe5916c32c5da/usr/iscsi_err.c
  - https://github.com/democratic-csi/democratic-csi/blob/8a4a28a87f496359876655dfb0bb63715d5f2657/docker/iscsiadm
  - https://github.com/k3s-io/k3s/issues/11708
  - https://github.com/longhorn/longhorn/issues/1698
  - https://github.com/zebernst/synology-csi-talos/issues/19
examples:
  - >-
    iscsi: failed to attach disk: Error: iscsiadm: read error (0/2), daemon died? iscsiadm:
    initiator reported error (18 - could not communicate to iscsid)
  - >-
    iscsiadm: can not connect to iSCSI daemon (111)!
  - >-
    Failed to login with target iqn [iqn.2000-01.com.synology:c.pvc-bd02], err: nsenter: cannot open
    /proc//ns/mnt: No such file or directory
near_misses:
  - >-
    iscsiadm: No active sessions.

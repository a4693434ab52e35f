operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'iscsiadm: cannot make connection to'
  - 'iscsiadm: connect to *timed out'
  - 'initiator reported error (8 - connection timed out)'
  - 'initiator reported error (4 - encountered connection failure)'
  - 'iscsiadm: connection login retries (reopen_max)'
  - 'iSCSI PDU timed out'
summary:
  en: >-
    The node cannot connect to the iSCSI portal, likely because the target is down or the network
    blocks TCP port 3260.
  ja: ノードが iSCSI ポータルに接続できません。ターゲットが停止しているか、ネットワークで TCP ポート 3260 が遮断されている可能性があります。
explanation:
  en: >-
    The connection starts from the node, not from the pod. A wrong portal address, a missing route
    to the storage network, or an iSCSI iface bound to the wrong NIC also causes this. With OpenEBS
    Jiva, cStor or Longhorn, the target is a pod, which may not be running.
  ja: 接続は Pod ではなくノードから行われます。ポータルのアドレスの誤り、ストレージネットワークへの経路の不足、誤った NIC に結び付いた iSCSI iface も原因になります。OpenEBS の Jiva や cStor、Longhorn ではターゲットが Pod であり、その Pod が動作していないことがあります。
confirm:
  command: nc -vz PORTAL_IP 3260
  en: >-
    Test the connection from the pod's node. A refusal means that the target is not listening, and a
    timeout suggests a network problem. Replace PORTAL_IP with the portal address in the message.
  ja: メッセージにあるポータルのアドレスを指定して、Pod のノードで実行します。拒否されればターゲットが待ち受けておらず、タイムアウトならネットワークが原因と考えられます。
fix:
  en: >-
    Start the iSCSI service or the target pod, correct the portal address, and allow TCP 3260 from
    every node. If iscsiadm -m iface lists a custom iface bound to the wrong NIC, correct or remove
    it and its node records.
  ja: iSCSI サービスまたはターゲットの Pod を起動し、ポータルのアドレスを修正して、すべてのノードからの TCP 3260 を許可する。iscsiadm -m iface に誤った NIC に結び付いた独自の iface があれば、その iface とノードレコードを修正するか取り除きます。
risk:
  en: >-
    Changing an iSCSI interface (iface) interrupts the sessions that use it. Drain the node before
    such a change, and uncordon it afterward.
  ja: iSCSI インターフェース(iface)を変更すると、それを使うセッションが中断します。変更の前にノードを drain し、変更後に uncordon してください。
lesson: volumes
sources:
  - https://github.com/open-iscsi/open-iscsi/blob/bc236140ff0f0b66c18c0064fdebe5916c32c5da/usr/iscsi_err.c
  - https://github.com/openebs/openebs/issues/2723
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-iscsiadm-no-route-to-host.md
examples:
  - >-
    iscsi: failed to sendtargets to portal 10.0.0.5:3260 output: iscsiadm: cannot make connection to
    10.0.0.5: No route to host
  - >-
    iscsiadm: initiator reported error (8 - connection timed out)
near_misses:
  - >-
    iscsiadm: can not connect to iSCSI daemon (111)!

title: 'iSCSI ERROR: Unknown parameter name node.session.conn_reopen_log_freq'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'iSCSI ERROR: Unknown parameter name'
  - 'iSCSI ERROR: config file * invalid'
  - 'Unknown parameter name node.session.'
  - 'iscsiadm: Error while adding record: invalid parameter'
overrides:
  - longhorn-attach-timeout
summary:
  en: >-
    iscsiadm cannot read its saved node records, likely because another version of open-iscsi wrote
    them.
  ja: iscsiadm が保存済みのノードレコードを読み取れません。別のバージョンの open-iscsi が書き込んだ可能性があります。
explanation:
  en: >-
    The records survive an operating system upgrade, and one invalid record can block all iSCSI and
    Longhorn volumes on the node. For example, newer versions of open-iscsi do not recognize
    node.session.conn_reopen_log_freq. Version 2.1.12 renamed that parameter.
  ja: レコードは OS のアップグレード後も残り、不正なレコードが 1 つあるだけで、ノードのすべての iSCSI と Longhorn のボリュームが使えなくなることがあります。たとえば、新しい open-iscsi は node.session.conn_reopen_log_freq を認識しません。このパラメーターは、バージョン 2.1.12 で名前が変わりました。
confirm:
  command: grep -rls conn_reopen_log_freq /var/lib/iscsi/nodes /etc/iscsi/nodes
  en: >-
    On the node, list the records that contain the unknown parameter. Replace conn_reopen_log_freq
    with the parameter in your message.
  ja: ノードで実行すると、そのパラメーターを含むレコードが表示されます。メッセージにあるパラメーターに置き換えてください。
fix:
  en: >-
    Drain the node, move the invalid records to a backup directory, and uncordon the node. The
    driver writes new records at the next attachment.
  ja: ノードを drain し、不正なレコードをバックアップ用のディレクトリに移動してから、ノードを uncordon します。ドライバーは次のアタッチ時に新しいレコードを書き込みます。
  by_hand: [drain-node]
risk:
  en: >-
    Draining the node interrupts its pods. Moving the record of a manually configured target,
    including a boot disk, prevents the node from logging in to that target again.
  ja: ノードを drain すると Pod は中断されます。起動ディスクなど手動で設定したターゲットのレコードを移動すると、そのターゲットに再ログインできなくなります。
lesson: volumes
sources:
  - https://github.com/siderolabs/extensions/issues/1182
  - https://github.com/open-iscsi/open-iscsi/issues/540
  - https://github.com/open-iscsi/open-iscsi/issues/463
  - https://github.com/longhorn/website/pull/1446
  - https://github.com/open-iscsi/open-iscsi/pull/542
examples:
  - >-
    iSCSI ERROR: Unknown parameter name node.session.conn_reopen_log_freq
near_misses:
  - >-
    Unknown parameter name timeout

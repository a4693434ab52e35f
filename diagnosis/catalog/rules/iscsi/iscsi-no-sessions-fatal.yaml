title: 'Unable to list existing sessions: exit status 21'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'Unable to list existing sessions: exit status 21'
summary:
  en: >-
    The mount failed, likely because the community Synology CSI driver reports an error when the
    node has no iSCSI sessions yet.
  ja: マウントに失敗しました。コミュニティ版の Synology CSI ドライバーが、iSCSI セッションがまだないノードをエラーとして扱っている可能性があります。
explanation:
  en: >-
    iscsiadm exits with status 21 when there are no sessions, which is normal before the first
    login. Some versions of jparklab/synology-csi stop there and never log in.
  ja: iscsiadm はセッションがないとステータス 21 で終了しますが、最初のログインの前であれば正常です。jparklab/synology-csi の一部のバージョンはそこで処理を止め、ログインしません。
confirm:
  command: iscsiadm -m session
  en: >-
    As root on the pod's node, check for iSCSI sessions. The output "No active sessions" confirms
    the cause.
  ja: Pod のノードで root として実行します。"No active sessions" と表示されれば、これが原因です。
fix:
  en: >-
    Upgrade the driver. Until then, log in to the volume's target from the node with iscsiadm, so
    that a session exists.
  ja: ドライバーをアップグレードします。それまでは、ノードから iscsiadm でボリュームのターゲットにログインし、セッションがある状態にします。
risk:
  en: >-
    If you log in to the target manually, do not mount the LUN yourself. Mounting it on two nodes
    corrupts its filesystem.
  ja: LUN を手動でマウントしないでください。2 台のノードでマウントすると、ファイルシステムが破損します。
lesson: volumes
sources:
  - https://github.com/jparklab/synology-csi/issues/18
examples:
  - >-
    rpc error: code = Internal desc = Unable to list existing sessions: exit status 21
near_misses:
  - >-
    iscsiadm: No active sessions.

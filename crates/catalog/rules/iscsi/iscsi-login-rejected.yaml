operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'Failed to run ISCSI login: exit status 19'
  - 'non-retryable iSCSI login failure'
summary:
  en: >-
    The iSCSI login failed, likely because the target is missing, does not allow this node, or has
    reached its session limit.
  ja: iSCSI ターゲットがログインを拒否しました。ターゲットが存在しないか、このノードや追加のセッションを受け付けていない可能性があります。
explanation:
  en: >-
    The target IQN may not exist or not be loaded, or its portal group or initiator group may
    exclude the node. TrueNAS SCALE does not load an extent whose name is longer than 64 characters.
    A target that allows one session, as on Synology, refuses a second node while the old session
    remains.
  ja: ターゲットの IQN が存在しないかロードされていない、あるいはポータルグループやイニシエーターグループがノードを除外している可能性があります。TrueNAS SCALE は、名前が 64 文字を超えるエクステントをロードしません。Synology のようにセッションを 1 つだけ許可するターゲットは、古いセッションが残っている間、2 台目のノードを拒否します。
confirm:
  command: journalctl -u iscsid -n 50
  en: >-
    On the pod's node, read the iscsid log, which usually gives the target's reason, such as "target
    not found". Also read the storage system's log.
  ja: Pod のノードで実行します。通常は "target not found" など、ターゲットが返した理由が表示されます。ストレージ側のログも確認してください。
fix:
  en: >-
    On the storage system, check that the target exists, has a LUN and allows this node, and that
    the driver's portal and initiator group IDs are right. If another node is still logged in, stop
    its pod and let it log out. Give each node a unique IQN.
  ja: ストレージ側で、ターゲットが存在し、LUN があり、このノードを許可していることと、ドライバーのポータルグループとイニシエーターグループの ID が正しいことを確認する。別のノードがログインしたままなら、その Pod を停止してログアウトさせます。IQN はノードごとに一意にします。
risk:
  en: >-
    Mounting the same ext4 or XFS LUN on two nodes corrupts the filesystem. Before allowing another
    session on the target, check that the old node has unmounted the LUN or is powered off.
  ja: 同じ ext4 や XFS の LUN を 2 台のノードがマウントすると、ファイルシステムが破損します。追加のセッションを許可する前に、元のノードがアンマウント済みか電源オフであることを確認してください。
lesson: volumes
sources:
  - https://github.com/open-iscsi/open-iscsi/blob/bc236140ff0f0b66c18c0064fdebe5916c32c5da/usr/iscsi_err.c
  - https://github.com/jparklab/synology-csi/issues/52
  - https://github.com/democratic-csi/democratic-csi/issues/12
  - https://github.com/democratic-csi/democratic-csi/issues/395
  - https://github.com/jparklab/synology-csi/issues/37
  - https://github.com/democratic-csi/democratic-csi/issues/269
examples:
  - >-
    Failed to login with target iqn [iqn.2000-01.com.synology:nas.pvc-303f], err: iscsiadm:
    initiator reported error (19 - encountered non-retryable iSCSI login failure) iscsiadm: Could
    not log into all portals
  - >-
    rpc error: code = Internal desc = Failed to run ISCSI login: exit status 19
near_misses:
  - >-
    iscsiadm: initiator reported error (15 - session exists)
